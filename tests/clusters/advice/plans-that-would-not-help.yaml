nodes: [tolerant, terminating]
namespaces: [app]
cases:
  the owner of a toleration of the cordon is named:
    ask: [tolerant]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document:
      /ways/0/before: []
      /noWayOut/1: "typha: Installation/default sets its tolerations"
  a Job whose pod is already Terminating is not suspended:
    ask: [terminating]
    verdict: at-risk
    outcome: hangs
    exit: 1
    findings: [stuck-terminating: at-risk]
    document:
      /ways/0/steps: [drain without waiting for Terminating pods]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: typha
  namespace: app
  ownerReferences: [{apiVersion: operator.tigera.io/v1, kind: Installation, name: default, uid: "", controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: typha}}
  template:
    metadata: {labels: {app: typha}}
    spec: {tolerations: [{operator: Exists, effect: NoSchedule}], containers: [{name: main}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: typha-1
  namespace: app
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: typha, uid: "", controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: typha}}
  template:
    metadata: {labels: {app: typha}}
    spec: {tolerations: [{operator: Exists, effect: NoSchedule}], containers: [{name: main}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: typha-1-a
  namespace: app
  labels: {app: typha}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: typha-1, uid: "", controller: true}]
spec: {nodeName: tolerant, tolerations: [{operator: Exists, effect: NoSchedule}], containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, namespace: app}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: train-a
  namespace: app
  deletionTimestamp: "2020-01-01T00:00:00Z"
  deletionGracePeriodSeconds: 30
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, uid: "", controller: true}]
spec: {nodeName: terminating, containers: [{name: main}]}
status: {phase: Running}
