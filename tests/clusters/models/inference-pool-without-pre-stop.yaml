# A route sends requests through an InferencePool, which selects pods like a Service.
nodes: [s1, s2, g1, g2, g3, g4]
nodeFields:
  g1: {allocatable: {nvidia.com/gpu: '1'}}
  g2: {allocatable: {nvidia.com/gpu: '1'}}
  g3: {allocatable: {nvidia.com/gpu: '1'}}
  g4: {allocatable: {nvidia.com/gpu: '1'}}
run:
  ai/llama:
    on: [g1, g2, g3]
    container:
      name: vllm
      image: registry.example/vllm:1
      resources: {requests: {cpu: 100m, nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
      ports: [{containerPort: 8000}]
      readinessProbe: {tcpSocket: {port: 8000}}
    startup: 240
  ai/picker:
    on: [s1, s2]
    requests: {cpu: 100m}
    container:
      name: epp
      image: registry.example/epp:1
      ports: [{containerPort: 9002}]
      readinessProbe: {tcpSocket: {port: 9002}}
      lifecycle: {preStop: {sleep: {seconds: 10}}}
    startup: 20
    service: {clusterIP: 10.96.0.19, ports: [{port: 9002, targetPort: 9002}]}
cases:
  the missing hook is reported:
    ask: [rollout-preflight, deployment/llama, -n, ai]
    verdict: safe
    exit: 0
    findings: [{pre-stop-missing: info}]
---
apiVersion: inference.networking.k8s.io/v1
kind: InferencePool
metadata: {name: llama, namespace: ai}
spec: {selector: {matchLabels: {app: llama}}, targetPorts: [{number: 8000}], endpointPickerRef: {name: picker, port: {number: 9002}}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: llama, namespace: ai}
spec: {parentRefs: [{name: gateway}], rules: [{backendRefs: [{group: inference.networking.k8s.io, kind: InferencePool, name: llama}]}]}
