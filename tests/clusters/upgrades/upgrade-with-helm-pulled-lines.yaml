# Helm 4.2.1 prints these two lines on standard output for an oci:// chart. https://github.com/helm/helm/issues/32215
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '4', memory: 16Gi}}
run:
  shop/web: {on: [n1, n2], hashed: true, requests: {cpu: 500m}, container: {name: web, image: 'example.com/web:1'}, startup: 20}
cases:
  Helm pulled lines:
    ask: [rollout-preflight, --with, tests/clusters/with/pulled.txt]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
