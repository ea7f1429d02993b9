# Readiness is per container, and one without a probe is ready once it runs.
nodes: [g1, g2]
allNodes: {allocatable: {nvidia.com/gpu: '4'}}
run:
  ai/llm:
    on: [g1, g2]
    spec:
      containers:
        - name: vllm
          image: registry.example/app:1
          ports: [{containerPort: 8000}]
          resources: {requests: {cpu: 100m, nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
          lifecycle: {preStop: {sleep: {seconds: 5}}}
        - name: exporter
          image: registry.example/app:1
          ports: [{containerPort: 9400}]
          resources: {requests: {cpu: 100m}}
          readinessProbe: {httpGet: {path: /health, port: 9400}}
    startup: 20
    service: {clusterIP: 10.96.0.145, ports: [{port: 80, targetPort: 8000}]}
cases:
  the main container lacks a probe:
    ask: [rollout-preflight, deployment/llm, -n, ai]
    verdict: at-risk
    exit: 1
    findings: [{probe-missing: at-risk}]
