# A new node does not inherit a local disk, and does not help in a zone that has failed.
nodes: [a1, a2, b1, c1, local]
nodeFields:
  a1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: "1"}}
  a2: {labels: {topology.kubernetes.io/zone: a}}
  b1: {labels: {topology.kubernetes.io/zone: b}, allocatable: {nvidia.com/gpu: "1"}}
  local: {labels: {topology.topolvm.io/node: local}}
run:
  ai/llm: {on: [a1], mounts: [weights], requests: {nvidia.com/gpu: "1"}, object: {spec: {strategy: {type: Recreate}}}}
  data/db: {on: [local], mounts: [disk], object: {spec: {strategy: {type: Recreate}}}}
  hub/notebook: {kind: Pod, on: [c1], mounts: [home]}
claims:
  ai/weights: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}}
  data/disk: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.topolvm.io/node, operator: In, values: [local]}]}]}}}
  hub/home: {}
cases:
  a drain blames the zone of the disk, because another zone has a free GPU:
    {ask: [a1], verdict: unsafe, outcome: finishes, exit: 1, findings: [volume-pinned], absent: [gpu-capacity-short]}
  so does gpu:
    {ask: [gpu], verdict: at-risk, exit: 0, findings: [gpu-capacity-short], shows: [no such node can use its volume], hides: [keep enough accelerators free on other nodes]}
  a new node helps in the zone of the disk:
    {ask: [node-failure, a1], verdict: unsafe, exit: 1, document: {/risks/0/cause: no-room}, shows: [add a node like a1 in zone a, no other node that can use its volume]}
  it does not help if the zone fails:
    {ask: [node-failure, a1, a2], verdict: unsafe, exit: 1, document: {/risks/0/cause: volume-pinned}, shows: [replicate the data of llm], hides: [add a node]}
  it does not inherit a local disk:
    {ask: [audit, -n, data], verdict: unsafe, exit: 1, document: {/risks/0/cause: volume-pinned}, shows: [replicate the data of db], hides: [add a node]}
  a bare pod keeps its volume until the node is fenced:
    {ask: [node-failure, c1], verdict: at-risk, exit: 1, document: {/risks/0/cause: unmanaged-pod}, shows: [out-of-service]}
