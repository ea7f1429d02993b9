nodes: [n1, n2, n3]
run:
  data/db: {on: [n2], kind: StatefulSet}
cases:
  the to-do names the node of the pod:
    ask: [node-failure, n1, n2]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down]
    shows: ['To do: if n2 dies']
