# The change drops the startup probe. The model loads for 8 min, and the liveness probe allows 30 s.
nodes: [g1, g2]
allNodes: {allocatable: {nvidia.com/gpu: '4'}}
run:
  ai/llm:
    on: [g1, g2]
    container:
      name: app
      image: registry.example/app:1
      ports: [{containerPort: 8000}]
      resources: {requests: {cpu: 100m, nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}
      readinessProbe: {httpGet: {path: /health, port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 5}}}
      livenessProbe: {httpGet: {path: /health, port: 8000}}
      startupProbe: {httpGet: {path: /health, port: 8000}, failureThreshold: 90, periodSeconds: 10}
    startup: 480
    object: {spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}}
    service: {clusterIP: 10.96.0.145, ports: [{port: 80, targetPort: 8000}]}
cases:
  the rollout may stall:
    ask: [rollout-preflight, --with, tests/clusters/with/probe-kills-a-slow-starter.yaml]
    verdict: at-risk
    exit: 1
    findings: [{rollout-stalls: at-risk}]
