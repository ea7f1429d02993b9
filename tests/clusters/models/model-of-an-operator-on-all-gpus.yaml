# The old pod holds both GPUs, so the rollout stalls. An operator owns the Deployment and may write its strategy back, so the answer must name the owner as the place of the fix.
# https://github.com/defilantech/LLMKube/issues/192
nodes: [n1, n2, gpu-1]
nodeFields:
  n1: {allocatable: {cpu: '8', memory: 32Gi}}
  n2: {allocatable: {cpu: '8', memory: 32Gi}}
  gpu-1: {allocatable: {nvidia.com/gpu: '2'}}
run:
  llmkube-system/llmkube-controller-manager:
    on: [n1]
    selector: {app.kubernetes.io/name: llmkube-controller-manager}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: manager
      image: 'registry.example/manager:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 10
  models/chat:
    on: [gpu-1]
    selector: {app.kubernetes.io/name: chat}
    hashed: true
    requests: {cpu: '2', memory: 8Gi, nvidia.com/gpu: '2'}
    container:
      name: server
      image: 'registry.example/server:1.0'
      resources: {limits: {nvidia.com/gpu: '2'}}
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 180
    object:
      metadata: {ownerReferences: [{apiVersion: inference.llmkube.dev/v1alpha1, kind: InferenceService, name: chat, controller: true}]}
    service: {ports: [{name: main, port: 8080, targetPort: 8080}]}
cases:
  model of an operator on all gpus:
    ask: [rollout-preflight, deployment/chat, -n, models]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
    shows: [InferenceService]
