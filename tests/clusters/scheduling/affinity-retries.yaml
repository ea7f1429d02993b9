# Pods with required pod affinity, and when the scheduler retries them.
nodes: [n1, n2, n3]
run:
  own/web: {on: [n1, n1], spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}}}
  third/web: {on: [n6, n6], spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}}}
  other/web: {on: [n2], spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}}}
  other/db: {on: [n2]}
  room/web:
    on: [n3]
    spec:
      nodeSelector: {for: room}
      containers: [{name: main, resources: {requests: {cpu: '2'}}}]
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
cases:
  a pod with affinity to its own workload is not retried when the old pods are deleted:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{replacement-pending: at-risk}]
    document:
      /evictions/0/replacement/outcome: pending
      /evictions/0/replacement/certainty: possible
      /evictions/1/replacement/certainty: possible
  a pod with affinity is not retried when an unrelated pod is scheduled:
    ask: [n6]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{replacement-pending: at-risk}]
    document:
      /evictions/0/pod: late-0
      /evictions/0/replacement/outcome: lands
      /evictions/1/replacement/outcome: pending
      /evictions/1/replacement/certainty: possible
  a pod with affinity is retried when the pod that it requires is scheduled:
    ask: [n2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    absent: [replacement-pending]
    document:
      /evictions/0/replacement/outcome: lands
      /evictions/0/replacement/certainty: certain
      /evictions/1/replacement/outcome: lands
      /evictions/1/replacement/certainty: certain
  a pod with affinity is retried if a node rejected it for insufficient resources:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, absent: [replacement-pending], document: {/evictions/0/replacement/outcome: lands, /evictions/0/replacement/certainty: certain}}
---
apiVersion: v1
kind: Node
metadata: {name: n4, labels: {kubernetes.io/hostname: n4, for: room}}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n5, labels: {kubernetes.io/hostname: n5, for: room}}
status: {allocatable: {cpu: '1', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: Node, metadata: {name: n6, labels: {kubernetes.io/hostname: n6}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: late, namespace: third}
spec:
  replicas: 1
  selector: {matchLabels: {app: late}}
  template: {metadata: {labels: {app: late}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: late-0
  namespace: third
  labels: {app: late}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: late, uid: '', controller: true}]
spec: {nodeName: n6, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
