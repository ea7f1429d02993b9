# A prefill pod and a decode pod are left, but AIBrix's gateway pairs them only within one RoleSet.
nodes: [gpu-1, gpu-2, gpu-3, gpu-4, cpu-1]
nodeFields:
  gpu-1: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-2: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-3: {allocatable: {nvidia.com/gpu: '8'}}
  gpu-4: {allocatable: {nvidia.com/gpu: '8'}}
run:
  ml/qwen-roleset-bbbbb:
    on: [gpu-1, gpu-2]
    kind: Pod
    owner: orchestration.aibrix.ai/v1alpha1/RoleSet
    selector:
      storm-service-name: qwen
      roleset-name: qwen-roleset-bbbbb
      model.aibrix.ai/name: qwen
      stormservice.orchestration.aibrix.ai/role-replica-index: '0'
    container: {resources: {requests: {cpu: '4', nvidia.com/gpu: '4'}, limits: {nvidia.com/gpu: '4'}}}
    each: [{metadata: {labels: {role-name: prefill}}}, {metadata: {labels: {role-name: decode}}}]
    startup: 300
  ml/qwen-roleset-ccccc:
    on: [gpu-2, gpu-3]
    kind: Pod
    owner: orchestration.aibrix.ai/v1alpha1/RoleSet
    selector:
      storm-service-name: qwen
      roleset-name: qwen-roleset-ccccc
      model.aibrix.ai/name: qwen
      stormservice.orchestration.aibrix.ai/role-replica-index: '0'
    container: {resources: {requests: {cpu: '4', nvidia.com/gpu: '4'}, limits: {nvidia.com/gpu: '4'}}}
    each: [{metadata: {labels: {role-name: prefill}}}, {metadata: {labels: {role-name: decode}}}]
    startup: 300
cases:
  the model stops:
    ask: [gpu-2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [No workload loses its last Ready pod, every workload keeps a Ready pod]
---
{apiVersion: orchestration.aibrix.ai/v1alpha1, kind: StormService, metadata: {name: qwen, namespace: ml}, spec: {replicas: 2}}
---
apiVersion: orchestration.aibrix.ai/v1alpha1
kind: RoleSet
metadata:
  name: qwen-roleset-bbbbb
  namespace: ml
  labels: {storm-service-name: qwen}
  ownerReferences: [{apiVersion: orchestration.aibrix.ai/v1alpha1, kind: StormService, name: qwen, controller: true, uid: ''}]
---
apiVersion: orchestration.aibrix.ai/v1alpha1
kind: RoleSet
metadata:
  name: qwen-roleset-ccccc
  namespace: ml
  labels: {storm-service-name: qwen}
  ownerReferences: [{apiVersion: orchestration.aibrix.ai/v1alpha1, kind: StormService, name: qwen, controller: true, uid: ''}]
