# A StatefulSet with the OnDelete strategy. The drain creates the first pod of its new template.
nodes: [n1, n2]
cases:
  whether a pod of the new template becomes Ready is not known yet:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replica-never-ready: at-risk]
    document: {/findings/0/certainty: possible, /after/nextNodeMayFollow: false}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app, uid: db}
spec:
  replicas: 2
  serviceName: db
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: example}]}}
status: {replicas: 2, readyReplicas: 2, currentReplicas: 2, currentRevision: old, updateRevision: new}
---
apiVersion: v1
kind: Pod
metadata:
  name: db-0
  namespace: app
  generation: 1
  labels: {app: db, controller-revision-hash: old}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db, controller: true}]
spec: {nodeName: n1, containers: [{name: main, image: example}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: db-1
  namespace: app
  generation: 1
  labels: {app: db, controller-revision-hash: old}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db, controller: true}]
spec: {nodeName: n2, containers: [{name: main, image: example}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
