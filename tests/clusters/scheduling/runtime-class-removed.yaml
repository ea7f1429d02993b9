# The RuntimeClass of the running pods is gone.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '4', memory: 16Gi}}
run:
  shop/web:
    on: [n1, n2]
    hashed: true
    requests: {cpu: 500m}
    container: {name: web, image: 'example.com/web:1'}
    spec: {runtimeClassName: kata}
    startup: 20
cases:
  verify reports a stall that a missing RuntimeClass causes:
    ask: [verify]
    verdict: at-risk
    exit: 1
    findings: [{rollout-stalls: at-risk}]
---
{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: runc}, handler: runc}
