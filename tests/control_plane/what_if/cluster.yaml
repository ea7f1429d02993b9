kind: State
title: "objects that random kubectl commands change"
rule: "--with changes objects as kubectl and the API server do"
nodes: [{name: n1}, {name: n2}, {name: n3}]
place:
  Deployment/team/web: [n1, n2]
steps:
  - drain: {nodes: [n1]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: team}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, tier: front}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: main, image: example}]
---
# The templates that get patched have no pods, so that no command waits for a rollout.
apiVersion: apps/v1
kind: Deployment
metadata: {name: idle, namespace: team}
spec:
  replicas: 0
  selector: {matchLabels: {app: idle}}
  template:
    metadata: {labels: {app: idle}}
    spec:
      containers:
        - {name: main, image: example, ports: [{containerPort: 80}], resources: {limits: {cpu: "1"}}}
      tolerations: [{key: pool, operator: Exists}]
      volumes: [{name: data, emptyDir: {}}]
      topologySpreadConstraints:
        - {topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: idle}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: team}
spec:
  replicas: 0
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: main, image: example}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: team}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: {pool: a}
      containers: [{name: main, image: example}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: team}
spec:
  minAvailable: 1
  selector: {matchLabels: {app: web}}
