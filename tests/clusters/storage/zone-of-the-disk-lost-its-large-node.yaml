# The disk of `model` is in zone a, whose only node is too small.
nodes: [n1, n2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: east}, allocatable: {cpu: '2'}}
  n2: {labels: {topology.kubernetes.io/zone: west}}
run:
  ai/model:
    on: [n1]
    requests: {cpu: '8'}
    mounts: [weights]
    pod:
      spec: {nodeName: ''}
      status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2026-03-02T09:00:00Z'}]}
claims:
  ai/weights:
    csi: {driver: disk.example.com, volumeHandle: weights}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [east]}]}]}}
cases:
  the cause and the repair name the zone:
    {ask: [placement], verdict: unsafe, exit: 0, findings: [workload-down], shows: [its volume in zone east, or add a node with enough cpu in zone east]}
