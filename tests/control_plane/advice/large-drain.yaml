kind: State
title: "a drain of more than 60 pods takes three workloads down"
rule: "they are scaled up together"
nodes: [{name: n1}, {name: n2}, {name: n3}]
place:
  Deployment/app/web: [n1]
  Deployment/app/api: [n2]
  Deployment/app/crowd: [
    n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2,
    n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2,
    n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2, n1, n2,
  ]
steps:
  - drain: {nodes: [n1, n2]}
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
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}, annotations: {test.gpustack-ha/start-delay: "2"}}
    spec:
      containers: [{name: main, image: example}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: crowd, namespace: app}
spec:
  replicas: 60
  selector: {matchLabels: {app: crowd}}
  template:
    metadata: {labels: {app: crowd}, annotations: {test.gpustack-ha/start-delay: "2"}}
    spec:
      containers: [{name: main, image: example}]
