# The API server has no such kind. Beside a Service, the workload is skipped as "a kind that is not simulated", and the answer is SAFE.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '4', memory: 16Gi}}
run:
  shop/web: {on: [n1, n2], hashed: true, requests: {cpu: 500m}, container: {name: web, image: 'example.com/web:1'}, startup: 20}
cases:
  workload skipped:
    ask: [rollout-preflight, --with, tests/clusters/with/wrong-type.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
    hides: [No workload restarts]
