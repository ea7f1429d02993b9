kind: State
title: "a replacement preempts a pod while the second eviction of that pod's PDB is being retried"
rule: "concurrent evictions conflict on the PDB's status, so the scheduler sees a PDB that still allows one"
nodes: [{name: n1, allocatable: {cpu: "4"}}, {name: n2, allocatable: {cpu: 200m}}]
place:
  Deployment/app/agent: [n1]
  Deployment/app/api: [n1, n2]
  Deployment/app/web: [n1, n1, n2]
steps:
  - drain: {nodes: [n1]}
expect:
  verdict: unsafe
  outcome: hangs
  findings: [replacement-preempts, pdb-blocks-drain]
  absent: [not-assessed]
  happens: {mayFinish: true}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: high}
value: 1000
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: api}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: agent, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      priorityClassName: high
      containers: [{name: main, image: example, resources: {requests: {cpu: 100m}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers: [{name: main, image: example, resources: {requests: {cpu: 100m}}}]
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
      containers: [{name: main, image: example, resources: {requests: {cpu: 100m}}}]
