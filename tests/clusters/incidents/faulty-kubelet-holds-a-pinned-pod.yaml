# The runtime of n1 is down. It has the only disk of `db`.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1:
    labels: {pool: disk}
    object:
      spec: {taints: [{key: node.kubernetes.io/not-ready, effect: NoSchedule}]}
      status: {conditions: [{type: Ready, status: 'False', reason: KubeletNotReady, message: container runtime is down}]}
run:
  data/db:
    on: [n1]
    kind: StatefulSet
    mounts: [data]
    each: [{metadata: {deletionTimestamp: '2026-03-02T09:45:30Z'}, status: {conditions: [{type: Ready, status: 'False'}]}}]
claims:
  data/data:
    local: {path: /data}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: [disk]}]}]}}
cases:
  no to-do starts with skipping the pods:
    {ask: [n1], verdict: at-risk, outcome: hangs, exit: 1, findings: [volume-pinned], hides: ['To do: drain without waiting']}
