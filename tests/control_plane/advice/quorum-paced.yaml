kind: State
title: "all three members of a StatefulSet are on the node"
rule: "a temporary PDB keeps two of them Ready, and is deleted afterwards"
nodes: [{name: n1}, {name: n2}]
place:
  StatefulSet/app/db: [n1, n1, n1]
steps:
  - drain: {nodes: [n1]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app}
spec:
  serviceName: db
  replicas: 3
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}, annotations: {test.gpustack-ha/start-delay: "1"}}
    spec: {containers: [{name: main, image: example}]}
