# The pods took 6 min to start, and the new liveness probe allows about 2.
nodes: [s1, s2, g1, g2, g3]
nodeFields: {g1: {allocatable: {nvidia.com/gpu: '1'}}, g2: {allocatable: {nvidia.com/gpu: '1'}}, g3: {allocatable: {nvidia.com/gpu: '1'}}}
run:
  ai/chat:
    on: [g1, g2]
    container:
      name: vllm
      image: registry.example/vllm:1
      resources: {requests: {cpu: 100m, nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
      ports: [{containerPort: 8000}]
      readinessProbe: {tcpSocket: {port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 10}}}
    startup: 360
    object:
      metadata: {annotations: {meta.helm.sh/release-name: chat, meta.helm.sh/release-namespace: ai}, labels: {app.kubernetes.io/managed-by: Helm}}
cases:
  the rollout may stall:
    ask: [rollout-preflight, -n, ai, --with, tests/clusters/with/liveness-probe-ends-the-model-load.yaml]
    verdict: at-risk
    exit: 1
    findings: [{rollout-stalls: at-risk}]
    shows: [its liveness probe allows 2m15s]
---
apiVersion: v1
kind: Service
metadata:
  name: chat
  namespace: ai
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: chat, meta.helm.sh/release-namespace: ai}
spec: {type: ClusterIP, clusterIP: 10.96.0.16, selector: {app: chat}, ports: [{port: 8000, targetPort: 8000}]}
