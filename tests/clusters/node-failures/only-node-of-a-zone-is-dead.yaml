# n1 was the only node in the zone of the disk of `db`. `queue` has no disk.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1:
    labels: {topology.kubernetes.io/zone: east}
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
run:
  data/db:
    on: [n1]
    kind: StatefulSet
    mounts: [data]
    each: [&lost {metadata: {deletionTimestamp: '2026-03-02T07:05:30Z'}, status: {conditions: [{type: Ready, status: 'False'}]}}]
  data/queue: {on: [n1], kind: StatefulSet, each: [*lost]}
claims:
  data/data:
    csi: {driver: disk.example.com, volumeHandle: data}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [east]}]}]}}
cases:
  its failure says what the taint does not bring back:
    ask: [node-failure, n1]
    verdict: unsafe
    exit: 1
    findings: [node-not-responding: unsafe]
    shows: [no other node can run a new pod of db., and add a node that can run db]
