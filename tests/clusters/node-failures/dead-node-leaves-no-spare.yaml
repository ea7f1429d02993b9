# n1 is dead, so n2 has the last pod of `model` and the last but one of `db`.
nodes: [n1, n2, n3, n4, n5, n6]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1:
    labels: {pool: gpu}
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: '2026-03-02T09:58:00Z'}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T09:58:00Z'}]}
  n2: {labels: {pool: gpu}}
run:
  app/model:
    on: [n1, n2]
    requests: {cpu: '10'}
    spec: {nodeSelector: {pool: gpu}}
    each: [&lost {status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:58:00Z'}]}}]
  data/db:
    on: [n1, n3, n4]
    kind: StatefulSet
    object: {spec: {podManagementPolicy: Parallel}}
    budget: {maxUnavailable: 1}
    each: [*lost]
  data/cache: {on: [n3], kind: StatefulSet}
cases:
  the to-do names the dead node, although its return leaves a smaller risk:
    {ask: [n2], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending], shows: [bring n1 back]}
  the heading of a plan names the quorum:
    {ask: [n3], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], shows: [put the quorum of db at risk], hides: [with only cache]}
