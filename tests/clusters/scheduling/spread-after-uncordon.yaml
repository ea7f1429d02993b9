# An earlier maintenance left three replicas on one node. Their spread constraint lets only two of them return.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n1, n1, n2, n3]
    labels: {spread: web}
    spec:
      containers: [{name: main, resources: {requests: {cpu: "2"}}}]
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {spread: web}}}]
  app/full:
    on: [n2, n3]
    spec: {containers: [{name: main, resources: {requests: {cpu: "14"}}}]}
cases:
  only some Pending replicas are scheduled after the uncordon:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-pending: at-risk]
    document:
      /findings/0/message: web runs 2 of 5 replicas until you uncordon n1, and 4 after that
