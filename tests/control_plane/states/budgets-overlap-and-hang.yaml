kind: State
title: "two budgets over one pod beside a pod that can never be evicted"
rule: "kubectl waits for every eviction of a node, also when one has failed for good"
nodes: [{name: n1}, {name: n2}]
place:
  Deployment/app/web: [n1]
  Deployment/other/web: [n1]
steps:
  - drain: {nodes: [n1]}
expect:
  verdict: unsafe
  outcome: hangs
  findings: [pdb-overlap, pdb-blocks-drain]
  absent: [single-replica]
  happens: {gone: 0}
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
      containers: [{name: main, image: example, ports: [{containerPort: 8080}]}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: one, namespace: app}
spec: {minAvailable: 0, selector: {matchLabels: {app: web}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: two, namespace: app}
spec: {minAvailable: 0, selector: {}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: other}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: main, image: example, ports: [{containerPort: 8080}]}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: other}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}
