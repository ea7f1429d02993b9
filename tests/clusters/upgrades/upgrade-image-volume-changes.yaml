# The model is an image volume, and its reference changes. That is a change of the template, so Recreate stops the only pod.
# pkg/controller/deployment/util/deployment_util.go (EqualIgnoreHash)
nodes: [n1, n2, n3]
allNodes: {allocatable: {nvidia.com/gpu: '2'}}
run:
  app/llm:
    on: [n1]
    hashed: true
    requests: {nvidia.com/gpu: '1'}
    container:
      name: app
      image: 'registry.example/app:1'
      resources: {limits: {nvidia.com/gpu: '1'}}
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
    spec: {volumes: [{name: model, image: {reference: 'registry.example/qwen:1'}}]}
    startup: 20
    object: {spec: {strategy: {type: Recreate}}}
cases:
  image volume changes:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/image-volume-changes.yaml]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [No workload restarts]
