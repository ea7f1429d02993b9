# An environment value must be a string. kubectl cannot decode this manifest. A label that is a number is already reported.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '4', memory: 16Gi}}
run:
  shop/web: {on: [n1, n2], hashed: true, requests: {cpu: 500m}, container: {name: web, image: 'example.com/web:1'}, startup: 20}
cases:
  env not a string:
    ask: [rollout-preflight, --with, tests/clusters/with/env.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
