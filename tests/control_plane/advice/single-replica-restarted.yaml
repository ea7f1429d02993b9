kind: State
title: "a restart moves two single replicas, one of them past its PDB"
rule: "a rolling update deletes the old pod only after the new one is available"
nodes: [{name: n1}, {name: n2}]
place:
  Deployment/app/web: [n1]
  Deployment/app/api: [n1]
steps:
  - drain: {nodes: [n1]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {test.gpustack-ha/start-delay: "2"}}
    spec:
      containers: [{name: main, image: example, volumeMounts: [{name: tmp, mountPath: /tmp}]}]
      volumes: [{name: tmp, emptyDir: {}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}, annotations: {test.gpustack-ha/start-delay: "2"}}
    spec:
      containers: [{name: main, image: example}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: api}}}
