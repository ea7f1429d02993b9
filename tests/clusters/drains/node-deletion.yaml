# n3 and n6 are being deleted, and wait for a finalizer. n6 was tainted before its deletion.
nodes: []
run:
  one/web:
    on: [n1, n2]
    spec:
      nodeSelector: {group: a}
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}
  other/web: {on: [n4, n5], spec: {nodeSelector: {group: b}}}
cases:
  the only node left is being deleted:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document:
      /findings/0/certainty: possible
      /findings/0/evidence/0: "n3: the node is being deleted"
  a node that is being deleted takes no pod that does not tolerate its taint:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running]}
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1, group: a}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2, group: a}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3, group: a}, deletionTimestamp: "2026-01-01T00:00:00Z", finalizers: [example.com/machine]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n4, labels: {kubernetes.io/hostname: n4, group: b}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n5, labels: {kubernetes.io/hostname: n5, group: b}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n6, labels: {kubernetes.io/hostname: n6, group: b}, deletionTimestamp: "2026-01-01T00:00:00Z", finalizers: [example.com/machine]}
spec: {taints: [{key: karpenter.sh/disrupted, effect: NoSchedule}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
