# The old pod of web is Terminating on a dead node. Its replacement would not fit there either.
nodes: [n1, n2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T08:00:00Z'}]}
run:
  shop/web:
    on: [n1, n1]
    requests: {cpu: '20'}
    object: {spec: {replicas: 1}}
    replicaSet: {spec: {replicas: 1}}
    each:
      - metadata: {deletionTimestamp: '2026-03-02T08:05:00Z'}
        status: {conditions: [{type: Ready, status: 'False'}]}
      - metadata: {creationTimestamp: '2026-03-02T08:05:00Z'}
        spec: {nodeName: null}
        status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2026-03-02T08:05:00Z'}]}
cases:
  the fault of the replacement decides:
    {ask: [audit, deployment/web, -n, shop], verdict: unsafe, exit: 1, findings: [workload-down], shows: ['To do: lower the requests of web']}
