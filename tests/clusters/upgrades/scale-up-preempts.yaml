# The additional pod fits only if the scheduler deletes the pod of another workload.
nodes: [g1, g2]
allNodes: {allocatable: {nvidia.com/gpu: '1'}}
run:
  ai/llm:
    on: [g1]
    container:
      name: app
      image: registry.example/app:1
      ports: [{containerPort: 8000}]
      resources: {requests: {cpu: 100m, nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
      readinessProbe: {httpGet: {path: /health, port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 5}}}
    spec: {priorityClassName: high}
    pod: {spec: {priority: 1000}}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: chat, meta.helm.sh/release-namespace: ai}, labels: {app.kubernetes.io/managed-by: Helm}}
  search/embed:
    on: [g2]
    container:
      name: app
      image: registry.example/app:1
      ports: [{containerPort: 8000}]
      resources: {requests: {cpu: 100m, nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
      readinessProbe: {httpGet: {path: /health, port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 5}}}
    startup: 20
    service: {clusterIP: 10.96.0.129, ports: [{port: 80, targetPort: 8000}]}
cases:
  the answer names the preemption:
    ask: [rollout-preflight, --with, tests/clusters/with/scale-up-preempts.yaml]
    verdict: unsafe
    exit: 1
    findings: [{replacement-preempts: at-risk}, {single-replica: unsafe}]
    shows: [preempt]
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000}
