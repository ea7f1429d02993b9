# n3 is unreachable, but pods that tolerate this indefinitely can still be scheduled there.
nodes: [n1, n2, n4, n5]
run:
  only/web:
    on: [n1, n2]
    spec:
      tolerations: &silent [{key: node.kubernetes.io/unreachable, operator: Exists}]
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}
      nodeSelector: &some {some: "yes"}
  several/web: {on: [n4, n4, n2, n2], spec: {tolerations: *silent}}
  ordinary/web: {on: [n5, n5, n2, n2]}
cases:
  the only node left is unreachable:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document:
      /findings/0/certainty: certain
      /findings/0/evidence/0: "n3: the node is NotReady"
      /evictions/0/replacement/outcome: not-running
  the replacement may not run if one of several nodes is unreachable:
    ask: [n4]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document: {/findings/0/certainty: possible}
  a pod without the toleration is not scheduled on an unreachable node:
    {ask: [n5], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running]}
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1, some: "yes"}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2, some: "yes"}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3, some: "yes"}}
spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: Unknown}]}
