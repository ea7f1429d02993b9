# w1 runs Windows and has no taint. Each workload keeps a replica on another node.
nodes: [n6]
run:
  stated/web: {on: [l1, n6], spec: {os: {name: linux}, affinity: &w1 {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w1]}]}]}}}}}
  labelled/web: {on: [l2, n6], labels: {kubernetes.io/os: linux}, spec: {affinity: *w1}}
  unstated/web: {on: [l3, l3, n6, n6]}
  selecting/web: {on: [l4, l4, n6, n6], spec: {nodeSelector: {kubernetes.io/os: linux}}}
  grouped/web: {on: [l5, l5, n6, n6], spec: {nodeSelector: {kubernetes.io/os: linux}, securityContext: {supplementalGroupsPolicy: Strict}}}
  many/web: {on: [l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7, l7]}
cases:
  without Nodes, a replacement may land where it does not run:
    {ask: [node-failure, l3], without: [Node], verdict: unknown, exit: 3, notAssessed: [no nodes], document: {/provided/verdict: safe}}
  a Windows kubelet rejects a pod whose spec.os is linux:
    ask: [l1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document: {/findings/0/certainty: certain, /findings/0/evidence/0: "w1: the kubelet there rejects pods whose operating system is linux"}
  a Windows kubelet rejects a pod labeled kubernetes.io/os=linux:
    {ask: [l2], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-running: at-risk], document: {/findings/0/certainty: certain}}
  the image of a pod without an OS may support only Linux:
    ask: [l3]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document: {/findings/0/certainty: possible, /findings/0/evidence/0: "w1: its image runs on linux now, and may not support another operating system"}
  a pod that selects an OS moves to a node with that OS:
    {ask: [l4], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running]}
  not every node supports supplementalGroupsPolicy Strict:
    ask: [l5]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document: {/findings/0/evidence/0: "l1, l2 and 3 more: the kubelet there may reject pods with supplementalGroupsPolicy Strict"}
  forty replacements that may move to Windows are still fully assessed:
    {ask: [l7], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-running: at-risk], absent: [not-assessed]}
---
apiVersion: v1
kind: Node
metadata: {name: l7, labels: {kubernetes.io/hostname: l7, kubernetes.io/os: linux}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: l1, labels: {kubernetes.io/hostname: l1, kubernetes.io/os: linux}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: l2, labels: {kubernetes.io/hostname: l2, kubernetes.io/os: linux}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: l3, labels: {kubernetes.io/hostname: l3, kubernetes.io/os: linux}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: l4, labels: {kubernetes.io/hostname: l4, kubernetes.io/os: linux}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: l5, labels: {kubernetes.io/hostname: l5, kubernetes.io/os: linux}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}], features: {supplementalGroupsPolicy: true}}
---
apiVersion: v1
kind: Node
metadata: {name: n6, labels: {kubernetes.io/hostname: n6, kubernetes.io/os: linux}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}], features: {supplementalGroupsPolicy: true}}
---
apiVersion: v1
kind: Node
metadata: {name: w1, labels: {kubernetes.io/hostname: w1, kubernetes.io/os: windows}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
