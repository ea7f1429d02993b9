# An AIBrix RoleSet owns the pods of all roles. A request needs a prefill pod and a decode pod.
nodes: [gpu-1, gpu-2, gpu-3]
allNodes: {labels: {feature.node.kubernetes.io/pci-10de.present: 'true'}, allocatable: {nvidia.com/gpu: '8'}}
run:
  ml/pd-roleset-k2x9d:
    on: [gpu-1, gpu-2]
    kind: Pod
    owner: orchestration.aibrix.ai/v1alpha1/RoleSet
    selector: {storm-service-name: pd, roleset-name: pd-roleset-k2x9d}
    container: {resources: {requests: {nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}
    each: [{metadata: {labels: {role-name: prefill}}}, {metadata: {labels: {role-name: decode}}}]
cases:
  the model stops:
    ask: [gpu-2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [No workload loses its last Ready pod]
