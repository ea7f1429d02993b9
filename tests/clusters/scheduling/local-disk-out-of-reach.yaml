# The node with the disk of `db` was deleted. That of `queue` is healthy, but `queue` selects another.
nodes: [n1, n2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1: {labels: {pool: data}}
run:
  app/db:
    kind: StatefulSet
    on: [n1]
    mounts: [db]
    each:
      - &pending
        spec: {nodeName: ''}
        status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
  app/queue: {kind: StatefulSet, on: [n1], mounts: [queue], spec: {nodeSelector: {pool: data}}, each: [*pending]}
claims:
  app/db:
    local: {path: /mnt/db}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n3]}]}]}}
  app/queue:
    local: {path: /mnt/queue}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n2]}]}]}}
cases:
  a deleted node has to return:
    {ask: [audit, statefulset/db, -n, app], verdict: unsafe, exit: 1, findings: [workload-down], shows: [that node no longer exists, bring n3 back]}
  a healthy node has to be selected:
    {ask: [audit, statefulset/queue, -n, app], verdict: unsafe, exit: 1, findings: [workload-down], shows: [let the node selector or affinity of queue allow n2], hides: [bring n2 back, so is the data]}
