# Two releases in one pipe. Everything after the first NOTES: is dropped, and web stalls. A refusal is right, too.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '4', memory: 16Gi}}
run:
  shop/web: {on: [n1, n2], hashed: true, requests: {cpu: 500m}, container: {name: web, image: 'example.com/web:1'}, startup: 20}
cases:
  objects after notes:
    ask: [rollout-preflight, --with, tests/clusters/with/after-notes.txt]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
