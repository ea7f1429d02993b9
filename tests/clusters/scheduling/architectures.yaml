# a1 is an arm64 node, all others are amd64. Each workload leaves a replica on n6.
nodes: []
run:
  unstated/web: {on: [n1, n6], spec: {nodeSelector: {kubernetes.io/hostname: a1}}}
  several/web: {on: [n2, n2, n6, n6]}
  selecting/web: {on: [n3, n3, n6, n6], spec: {nodeSelector: {kubernetes.io/arch: amd64}}}
  both/web: {on: [n4, n4, a1, n6]}
cases:
  the only node left has another architecture:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document:
      /findings/0/certainty: possible
      /findings/0/evidence/0: "a1: its image runs on amd64 now, and may not support another architecture"
  one of several nodes has another architecture:
    {ask: [n2], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running]}
  a pod that selects an architecture moves to a node of that architecture:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running]}
  a Ready replica on another architecture shows that the image supports it:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running]}
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1, kubernetes.io/arch: amd64}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2, kubernetes.io/arch: amd64}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3, kubernetes.io/arch: amd64}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n4, labels: {kubernetes.io/hostname: n4, kubernetes.io/arch: amd64}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n6, labels: {kubernetes.io/hostname: n6, kubernetes.io/arch: amd64}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: a1, labels: {kubernetes.io/hostname: a1, kubernetes.io/arch: arm64}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
