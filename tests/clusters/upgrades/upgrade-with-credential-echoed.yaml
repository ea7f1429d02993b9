# The answer is pasted into tickets. Errors and rollout-preflight leave this value out.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '4', memory: 16Gi}}
run:
  shop/web: {on: [n1, n2], hashed: true, requests: {cpu: 500m}, container: {name: web, image: 'example.com/web:1'}, startup: 20}
cases:
  credential echoed:
    ask: [node-failure, n1, --with, kubectl scale deploy/web -n shop --replicas=3 --token=made-up-value]
    verdict: safe
    exit: 0
    hides: [made-up-value]
