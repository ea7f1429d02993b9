# The first pod of a rollout fits on no node. The controller waits for it, even after the template is reverted.
nodes: [n1, n2, n3]
namespaces: [db]
cases:
  the fix undoes the rollout and deletes the Pending pod:
    ask: [n2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-pending: at-risk]
    document:
      /findings/1/remedy/command: kubectl rollout undo statefulset/store -n db && kubectl delete pod store-2 -n db
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store, namespace: db}
spec:
  replicas: 3
  selector: {matchLabels: {app: store}}
  template: {metadata: {labels: {app: store}}, spec: {containers: [{name: main, resources: {requests: {cpu: "40"}}}]}}
status: {replicas: 3, readyReplicas: 2, currentReplicas: 2, updatedReplicas: 1, currentRevision: store-a, updateRevision: store-b}
---
apiVersion: v1
kind: Pod
metadata: {name: store-0, namespace: db, labels: {app: store, controller-revision-hash: store-a}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: store, uid: "", controller: true}]}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: store-1, namespace: db, labels: {app: store, controller-revision-hash: store-a}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: store, uid: "", controller: true}]}
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: store-2, namespace: db, labels: {app: store, controller-revision-hash: store-b}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: store, uid: "", controller: true}]}
spec: {containers: [{name: main, resources: {requests: {cpu: "40"}}}]}
status: {phase: Pending}
