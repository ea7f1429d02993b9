# Pods that autoscalers were asked to leave alone: a drain does not ask.
nodes: [n1, n2]
run:
  app/train: {on: [n1], pod: {metadata: {annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "false"}}}}
  app/web: {on: [n2], pod: {metadata: {annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "true"}}}}
cases:
  it is evicted all the same:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [autoscaler-mark-ignored: info]}
  one that may be evicted is not named:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [autoscaler-mark-ignored]}
