nodes: [n1, n2]
cases:
  null and unknown fields, and a namespace on a cluster-scoped object, change nothing:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web, namespace: nowhere, annotations: null, labels: null, ownerReferences: null}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, resources: null, ports: null}], tolerations: null, affinity: null}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1
  namespace: nowhere
  labels: {app: web}
  deletionTimestamp: null
  finalizers: null
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, controller: true, blockOwnerDeletion: null}]
  future: {field: [1, 2]}
spec: {nodeName: n1, containers: [{name: main, future: true}], volumes: null, futureGates: [{name: x}]}
status: {phase: Running, conditions: [{type: Ready, status: "True", reason: null}], containerStatuses: null, future: 1}
---
apiVersion: v1
kind: Pod
metadata: {name: no-status, namespace: nowhere}
spec: {nodeName: n2, containers: [{name: main}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: none, namespace: nowhere}
spec: {selector: null, minAvailable: 1, maxUnavailable: null}
status: null
---
apiVersion: v1
kind: Node
metadata: {name: a, namespace: nowhere}
---
apiVersion: v1
kind: Node
metadata: {name: b, namespace: nowhere}
