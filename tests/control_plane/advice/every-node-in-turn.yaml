kind: State
title: "all nodes are drained one at a time, and a workload has one replica"
rule: "another replica finds a node, because the nodes are never cordoned together"
nodes: [{name: n1}, {name: n2}, {name: n3}]
place:
  Deployment/app/web: [n1]
steps:
  - drain: {nodes: [n1, n2, n3], flags: [--one-by-one]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {test.gpustack-ha/start-delay: "2"}}
    spec:
      containers: [{name: main, image: example}]
