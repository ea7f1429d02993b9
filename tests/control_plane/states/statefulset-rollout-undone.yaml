kind: State
title: "a rollout that was undone while its first pod fitted nowhere"
rule: "the controller waits for that pod, and does not replace it"
nodes: [{name: n1, allocatable: {cpu: "4"}}, {name: n2, allocatable: {cpu: "4"}}, {name: n3, allocatable: {cpu: "4"}}]
place:
  StatefulSet/app/db: [n1, n2, n3]
steps:
  - apply: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: app}, spec: {template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: example, resources: {requests: {cpu: "9"}}}]}}}}]
  - settle: 4
  - apply: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: app}, spec: {template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: example, resources: {requests: {cpu: "500m"}}}]}}}}]
  - drain: {nodes: [n1]}
expect:
  verdict: at-risk
  findings: [quorum-lost]
  outcome: finishes
  happens: {gone: 1, pending: 0, landed: 1}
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
      containers: [{name: main, image: example, resources: {requests: {cpu: 500m}}}]
