# Workloads with one name, in two namespaces and of two kinds.
nodes: [n1, n2]
run:
  dev/web: {on: [n1], kind: StatefulSet}
  prod/web: {on: [n1], kind: StatefulSet}
cases:
  each has its row:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    shows: [dev/web (StatefulSet) 1 -> 0, dev/web (ReplicaSet) 1 -> 0, prod/web 1 -> 0]
  a plan tells them apart:
    ask: [drain-plan, n1, --fail-on, never]
    verdict: at-risk
    exit: 0
    findings: [single-replica: at-risk]
    shows: [statefulset web (dev), statefulset dev/web]
    hides: ["web, web"]
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web, namespace: dev}
spec:
  replicas: 1
  selector: {matchLabels: {app: other}}
  template: {metadata: {labels: {app: other}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-x
  namespace: dev
  labels: {app: other}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, controller: true}]
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
