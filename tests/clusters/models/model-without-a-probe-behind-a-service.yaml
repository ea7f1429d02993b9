# A Service selects the pods. inference-pool-without-pre-stop.yaml has an InferencePool in its place.
nodes: [s1, s2, g1, g2, g3, g4]
nodeFields:
  g1: {allocatable: {nvidia.com/gpu: '1'}}
  g2: {allocatable: {nvidia.com/gpu: '1'}}
  g3: {allocatable: {nvidia.com/gpu: '1'}}
  g4: {allocatable: {nvidia.com/gpu: '1'}}
run:
  ai/qwen:
    on: [g1, g2, g3]
    container:
      name: sglang
      image: registry.example/sglang:1
      resources: {requests: {cpu: 100m, nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
      ports: [{containerPort: 8000}]
      lifecycle: {preStop: {sleep: {seconds: 10}}}
    startup: 3
    service: {clusterIP: 10.96.0.20, ports: [{port: 8000, targetPort: 8000}]}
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
  the missing probe is reported:
    ask: [rollout-preflight, deployment/qwen, -n, ai]
    verdict: at-risk
    exit: 1
    findings: [{probe-missing: at-risk}]
---
apiVersion: inference.networking.k8s.io/v1
kind: InferencePool
metadata: {name: qwen, namespace: ai}
spec: {selector: {matchLabels: {app: qwen}}, targetPorts: [{number: 8000}], endpointPickerRef: {name: picker, port: {number: 9002}}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: qwen, namespace: ai}
spec: {parentRefs: [{name: gateway}], rules: [{backendRefs: [{group: inference.networking.k8s.io, kind: InferencePool, name: qwen}]}]}
