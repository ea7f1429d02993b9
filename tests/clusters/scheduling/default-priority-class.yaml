# The default PriorityClass was created after the pods, so only their replacements get it.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2]
    spec:
      nodeSelector: {room: "yes"}
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}
  metered/web: {on: [n3, n2]}
cases:
  a replacement of the default class preempts pods that have none:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-preempts: at-risk]}
  a quota scoped to the default class rejects the replacement:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-created: at-risk]}
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: standard}, value: 1000, globalDefault: true}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: standard, namespace: metered}
spec: {hard: {pods: "0"}, scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [standard]}]}}
status: {hard: {pods: "0"}, used: {pods: "0"}}
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1, room: "yes"}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2, room: "yes"}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
