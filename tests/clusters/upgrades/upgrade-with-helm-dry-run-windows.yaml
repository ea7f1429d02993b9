# helm upgrade --dry-run, saved with CRLF. With LF it is read.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '4', memory: 16Gi}}
run:
  shop/web: {on: [n1, n2], hashed: true, requests: {cpu: 500m}, container: {name: web, image: 'example.com/web:1'}, startup: 20}
cases:
  Helm dry run windows:
    ask: [rollout-preflight, --with, tests/clusters/with/dry-run-windows.txt]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
