# With publishNotReadyAddresses, a new pod gets requests as soon as it has an address.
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
    startup: 400
    service: {clusterIP: 10.96.0.145, ports: [{port: 80, targetPort: 8000}], publishNotReadyAddresses: true}
cases:
  the probe keeps no request away:
    ask: [rollout-preflight, deployment/llm, -n, ai]
    verdict: at-risk
    exit: 1
    findings: [{probe-missing: at-risk}]
    shows: [publishNotReadyAddresses]
  without Services, a rollout of a model server is not safe:
    ask: [rollout-preflight, deployment/llm, -n, ai]
    without: [Service]
    verdict: unknown
    exit: 3
    notAssessed: [whether a Service sends requests to unready pods of llm]
  without Services, its eviction is not safe:
    ask: [g1]
    without: [Service]
    verdict: unknown
    outcome: finishes
    exit: 3
    notAssessed: [whether a Service sends requests to unready pods of llm]
