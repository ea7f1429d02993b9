kind: State
title: "three replicas, one on a node whose kubelet is silent, under a budget of two"
rule: "pods of such a node are marked not Ready, which uses up the budget elsewhere"
nodes: [{name: n1}, {name: n2}, {name: n3, notReady: true}]
place:
  Deployment/app/web: [n1, n2, n3]
steps:
  - drain: {nodes: [n1]}
expect:
  verdict: at-risk
  outcome: finishes
  findings: [pdb-delays-drain]
  absent: [node-not-responding]
  happens: {outcome: hangs, gone: 0}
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
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
