kind: State
title: "two of three members of a StatefulSet are on the node"
rule: "both are evicted together, so one member is left"
nodes: [{name: n1}, {name: n2}]
place:
  StatefulSet/app/db: [n1, n1, n2]
steps:
  - drain: {nodes: [n1]}
expect:
  verdict: at-risk
  outcome: finishes
  findings: [quorum-lost]
  absent: [single-replica]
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
