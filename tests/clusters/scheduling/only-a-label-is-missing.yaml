# Only n1 has the label of search, and no node has that of old any more.
nodes: [n1, n2, n3]
nodeFields: {n1: {labels: {pool: search}}, n2: {allocatable: {cpu: '2'}}}
run:
  app/search: {on: [n1], requests: {cpu: '4'}, spec: {nodeSelector: {pool: search}}}
  app/old: {on: [n2, n3], spec: {nodeSelector: {team: old}}}
cases:
  a drain names the node that the label would open:
    {ask: [n1], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe], shows: [label node n3 with pool=search]}
  the return of a node does not help if it has lost the label:
    ask: [node-failure, n2]
    verdict: at-risk
    exit: 1
    findings: [failure-fewer-replicas: at-risk]
    columns: 200
    shows: [restore that label on n2 and n3]
    hides: [n2 returns]
