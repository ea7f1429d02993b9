# The outage is found only after the steps of the run are graded.
nodes: [n1, n2, n3]
run:
  app/llm: {on: [n1, n2], startup: 600}
cases:
  the step is accepted, too:
    ask: [n1, n2, --by, eks, --accept, single-replica]
    verdict: safe
    outcome: finishes
    exit: 0
    findings: [single-replica: at-risk]
    document: {/steps/1/verdict: safe}
