# The first member of a StatefulSet is not Ready, so the others have not been created. Nothing dates the files.
nodes: [n1, n2, n3]
run:
  app/db:
    on: [n1]
    kind: StatefulSet
    object: {spec: {replicas: 3}, status: {replicas: 1}}
    pod: {status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:00Z'}]}}
cases:
  the repair also starts the other members:
    {ask: [audit], verdict: at-risk, exit: 1, findings: [workload-down], absent: [failure-stays-down]}
