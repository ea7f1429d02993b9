# helm template was saved with 2>&1. The same line above the output of --dry-run is skipped.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '4', memory: 16Gi}}
run:
  shop/web: {on: [n1, n2], hashed: true, requests: {cpu: 500m}, container: {name: web, image: 'example.com/web:1'}, startup: 20}
cases:
  Helm warning:
    ask: [rollout-preflight, --with, tests/clusters/with/warning.txt]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
