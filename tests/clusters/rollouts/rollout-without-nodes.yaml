# The file is kubectl get deploy -A. It has no nodes, so nothing is known about where pods fit.
nodes: []
cases:
  a rollout is unknown without Nodes:
    ask: [rollout-preflight, -A]
    partial: true
    verdict: unknown
    exit: 3
    findings: [{not-assessed: unknown}]
    absent: [rollout-stalls]
    hides: [add a node]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: 'example.com/web:1', resources: {requests: {cpu: 500m}}}]}
