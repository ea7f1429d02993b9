# Nothing in a StatefulSet shows whether its application tolerates another member.
nodes: [n1, n2]
namespaces: [db]
cases:
  a StatefulSet gets no extra pod, even without data:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document:
      /ways/0/before: []
      /noWayOut: ["store: it is a StatefulSet, whose application may not tolerate another member"]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store, namespace: db}
spec:
  replicas: 1
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: store}}
  template: {metadata: {labels: {app: store}}, spec: {containers: [{name: main, resources: {requests: {cpu: "12"}}}]}}
status: {replicas: 1, readyReplicas: 1, currentReplicas: 1, currentRevision: store-a, updateRevision: store-a}
---
apiVersion: v1
kind: Pod
metadata: {name: store-0, namespace: db, labels: {app: store, controller-revision-hash: store-a}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: store, uid: "", controller: true}]}
spec: {nodeName: n1, containers: [{name: main, resources: {requests: {cpu: "12"}}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
