kind: State
title: "two nodes with two of three members, of which a PDB keeps two; and a rollout that has stalled"
rule: "the nodes are drained one at a time, and nothing waits for the rollout to finish"
nodes: [{name: n1}, {name: n2}, {name: n3}]
place:
  StatefulSet/app/db: [n1, n2, n3]
  Deployment/app/web: [n1, n2, n3]
steps:
  - apply: [{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app}, spec: {template: {metadata: {annotations: {test.gpustack-ha/never-ready: "true"}}}}}]
  - drain: {nodes: [n1, n2]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app}
spec:
  replicas: 3
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}
      containers: [{name: main, image: example}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: app}
spec: {minAvailable: 2, selector: {matchLabels: {app: db}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: app}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: main, image: example}]
