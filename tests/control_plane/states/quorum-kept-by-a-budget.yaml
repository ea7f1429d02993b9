kind: State
title: "two of three members are on the node, and a PDB allows one eviction"
rule: "the second member waits for the replacement of the first"
nodes: [{name: n1}, {name: n2}]
place:
  StatefulSet/app/db: [n1, n1, n2]
steps:
  - drain: {nodes: [n1]}
expect:
  verdict: safe
  outcome: finishes
  absent: [quorum-lost]
  happens: {gone: 2, landed: 2}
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
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: app}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: db}}}
