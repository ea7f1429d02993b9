# Replacements that preempt pods of a lower priority.
nodes: [n1]
run:
  app/web: {on: [n1], spec: {priority: 1000, nodeSelector: {for: web}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  app/low: {on: [n2], spec: {nodeSelector: {for: web}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  app/strong: {on: [n4], spec: {priority: 1000, nodeSelector: {rack: r}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  app/weak: {on: [n4], spec: {priority: 10, nodeSelector: {rack: r}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  app/first: {on: [n5], spec: {priority: 1000, nodeSelector: {hall: h}, containers: [{name: main, resources: {requests: {cpu: "2"}}}]}}
  app/tail: {on: [n6, n6], spec: {priority: 10, nodeSelector: {hall: h}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
cases:
  the replacement of a preempted pod stays Pending:
    ask: [n1]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [{replacement-pending: unsafe}, {replacement-preempts: at-risk}]
    document:
      /evictions/0/round: 1
      /findings/0/remedy/text: 'add or free a node that can run low, then check again. The scheduler says: node(s) didn''t match Pod''s node affinity/selector'
      /findings/2/node: n2
  one replacement preempts another:
    {ask: [n4], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe, replacement-preempts: at-risk], document: {/findings/0/remedy/command: kubectl uncordon n4}}
  two pods are preempted, and one of them fits on another node:
    {ask: [n5], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk, replacement-preempts: at-risk]}
  preemption carries over to the next drain with --one-by-one:
    {ask: [--one-by-one, n5, n7], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk, replacement-preempts: at-risk]}
  a pod is not evicted twice when two nodes are drained together:
    {ask: [n5, n7], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe, replacement-preempts: at-risk]}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2, for: web}}
status: {allocatable: {cpu: '1', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3, rack: r}}
status: {allocatable: {cpu: '1', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n4, labels: {kubernetes.io/hostname: n4, rack: r}}
status: {allocatable: {cpu: '2', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n5, labels: {kubernetes.io/hostname: n5, hall: h}}
status: {allocatable: {cpu: '2', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n6, labels: {kubernetes.io/hostname: n6, hall: h}}
status: {allocatable: {cpu: '2', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n7, labels: {kubernetes.io/hostname: n7, hall: h}}
status: {allocatable: {cpu: '1', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
