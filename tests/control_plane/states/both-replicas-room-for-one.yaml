kind: State
title: "both replicas are on the node, and the other node fits one"
rule: "the workload has no Ready pod at first, and one until the uncordon"
nodes: [{name: n1}, {name: n2, allocatable: {cpu: "3"}}]
place:
  Deployment/app/model: [n1, n1]
steps:
  - drain: {nodes: [n1]}
expect:
  verdict: at-risk
  outcome: finishes
  findings: [replacement-pending, single-replica]
  happens: {gone: 2, landed: 1, pending: 1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: model, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: model}}
  template:
    metadata: {labels: {app: model}}
    spec: {containers: [{name: main, image: example, resources: {requests: {cpu: "2"}}}]}
