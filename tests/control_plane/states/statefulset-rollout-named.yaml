kind: State
title: "a rollout whose first pod fits nowhere, with a strategy that is only named"
rule: "without rollingUpdate the old template makes ordinals below the number of the others that it made"
nodes: [{name: n1, allocatable: {cpu: "4"}}, {name: n2, allocatable: {cpu: "4"}}, {name: n3, allocatable: {cpu: "4"}}]
place:
  StatefulSet/app/db: [n1, n2, n3]
steps:
  - apply: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: app}, spec: {template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: example, resources: {requests: {cpu: "9"}}}]}}}}]
  - drain: {nodes: [n1]}
expect:
  verdict: at-risk
  findings: [quorum-lost]
  outcome: finishes
  absent: [replacement-pending]
  happens: {gone: 1, pending: 0}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app}
spec:
  replicas: 3
  serviceName: db
  updateStrategy: {type: RollingUpdate}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: main, image: example, resources: {requests: {cpu: 500m}}}]
