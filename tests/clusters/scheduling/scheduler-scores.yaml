# Capacity is scarce, so it matters which feasible node the scheduler scores highest.
nodes: [n1, n2]
run:
  one/small: {on: [n1], spec: {nodeSelector: {hall: one}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  one/large: {on: [n1], spec: {nodeSelector: {hall: one}, containers: [{name: main, resources: {requests: {cpu: "11"}}}]}}
  one/there: {on: [one-large], spec: {containers: [{name: main, resources: {requests: {cpu: "5"}}}]}}
  two/small: {on: [n2], spec: {nodeSelector: {hall: two}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  two/large: {on: [n2], spec: {nodeSelector: {hall: two}, containers: [{name: main, resources: {requests: {cpu: "11"}}}]}}
  two/there: {on: [two-large], spec: {containers: [{name: main, resources: {requests: {cpu: "5"}}}]}}
  two/also: {on: [two-small], spec: {containers: [{name: main, resources: {requests: {cpu: "6"}}}]}}
cases:
  "--with places restarts that compete for room by their scores, as the plan does":
    {ask: [n1, --with, kubectl cordon n1, --with, kubectl rollout restart deploy/large deploy/small -n one], verdict: safe, outcome: finishes, exit: 0}
  a small pod goes to the emptier node, and leaves the only node that fits a large pod:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [replacement-pending]}
  a small pod may take the only node that fits a large pod if that node is emptier:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk]}
---
{apiVersion: v1, kind: Node, metadata: {name: one-small, labels: {hall: one}}, status: {allocatable: {cpu: "8", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: one-large, labels: {hall: one}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: two-small, labels: {hall: two}}, status: {allocatable: {cpu: "8", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: two-large, labels: {hall: two}}, status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
