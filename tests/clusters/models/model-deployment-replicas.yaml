# The operator rebuilds a replica whole. g4 is cordoned, so only g5 is free for the two members of large.
nodes: [g1, g2, g3, g4, g5]
allNodes: {allocatable: {nvidia.com/gpu: '8'}}
nodeFields: {g4: {object: {spec: {unschedulable: true}}}}
run:
  team/chat:
    on: [g1, g2]
    kind: Pod
    owner: worker.gpustack.ai/v1alpha1/ModelDeployment
    labels: {app.kubernetes.io/component: server, kueue.x-k8s.io/queue-name: gpu}
    container: {resources: {requests: {nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}
  team/large:
    on: [g3, g4]
    kind: Pod
    owner: worker.gpustack.ai/v1alpha1/ModelDeployment
    labels: {app.kubernetes.io/component: server, kueue.x-k8s.io/queue-name: gpu}
    container: {resources: {requests: {nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}
    each: [{metadata: {name: large-server-r0-m0}}, {metadata: {name: large-server-r0-m1}}]
cases:
  the next node waits for the role:
    ask: [g1, g2, --one-by-one]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-gated]
    shows: ['{.status.roles[?(@.name=="server")].ready}=2', 'spec.roles[].replicas']
  the whole replica needs room: {ask: [g3], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-gated: unsafe]}
