# helm template prints no namespace. Without -n, web is taken for a new workload in default, though shop has a web. With -n shop the answer is at-risk.
# A refusal that names shop is right, too.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '4', memory: 16Gi}}
run:
  shop/web: {on: [n1, n2], hashed: true, requests: {cpu: 500m}, container: {name: web, image: 'example.com/web:1'}, startup: 20}
cases:
  in another namespace:
    ask: [rollout-preflight, --with, tests/clusters/with/no-namespace.yaml]
    verdict: unknown
    exit: 3
    findings: [{not-assessed: unknown}]
    shows: [shop]
