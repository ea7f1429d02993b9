kind: State
title: "a limit range whose default limit is below the request"
rule: "the new pod gets that limit, and is invalid"
nodes: [{name: n1}, {name: n2}]
place:
  Deployment/app/web: [n1]
steps:
  - apply: [{apiVersion: v1, kind: LimitRange, metadata: {name: small, namespace: app}, spec: {limits: [{type: Container, default: {cpu: 50m}}]}}]
  - drain: {nodes: [n1]}
expect:
  verdict: unsafe
  outcome: finishes
  findings: [replacement-not-created]
  happens: {gone: 1, notCreated: 1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: main, image: example, resources: {requests: {cpu: 100m}}}]
