kind: State
title: "a Service with externalTrafficPolicy Local has a pod on the node"
rule: "the node has no endpoint afterwards"
nodes: [{name: n1}, {name: n2}]
place:
  Deployment/app/edge: [n1, n2]
steps:
  - drain: {nodes: [n1]}
expect:
  verdict: safe
  outcome: finishes
  findings: [local-traffic-dropped]
  happens: {gone: 1, landed: 1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: edge, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: edge}}
  template:
    metadata: {labels: {app: edge}}
    spec: {containers: [{name: main, image: example}]}
---
apiVersion: v1
kind: Service
metadata: {name: edge, namespace: app}
spec: {type: LoadBalancer, externalTrafficPolicy: Local, selector: {app: edge}, ports: [{port: 443}]}
