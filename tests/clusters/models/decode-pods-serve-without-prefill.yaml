# Without a prefill pod, llm-d's decode pods do both steps. Nothing stands in for the decode pods.
nodes: [n1, n2, n3]
run:
  ai/prefill: {on: [n1], labels: {llm-d.ai/role: prefill, llm-d.ai/model: llama}}
  ai/decode: {on: [n2], labels: {llm-d.ai/role: decode, llm-d.ai/model: llama}}
lags: true
cases:
  the only prefill pod may stop:
    ask: [n1]
    verdict: safe
    outcome: finishes
    exit: 0
  the only decode pod may not:
    ask: [n2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
