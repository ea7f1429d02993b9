kind: State
title: "two replicas with a budget that lets one go, until somebody makes it too tight"
rule: "what runs in the cluster tells it within one run"
nodes: [{name: n1}, {name: n2}, {name: n3}]
place:
  Deployment/app/ledger: [n1, n2]
steps:
  - drain: {nodes: [n1]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec: {containers: [{name: main, image: example}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: ledger}}}
---
# kubectl refuses a pod without a controller, but the drainers of the examples evict it.
apiVersion: v1
kind: Pod
metadata: {name: model, namespace: models}
spec: {nodeName: n3, containers: [{name: main, image: example}]}
