# kured takes two nodes at a time, and none on which a backup runs.
nodes: [n1, n2, n3]
namespaces: [kube-system]
run:
  app/web: {on: [n1, n2]}
  app/backup: {on: [n3, n3]}
cases:
  it drains two nodes together:
    {ask: [drain-plan, n1, n2, --by, kured], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], absent: [pod-awaited]}
  unless you say otherwise:
    {ask: [drain-plan, n1, n2, --by, kured, --max-unavailable, "1"], verdict: safe, outcome: finishes, exit: 0}
  it leaves a node with a blocking pod alone:
    {ask: [n3, --by, kured], verdict: at-risk, outcome: finishes, exit: 1, findings: [pod-awaited: at-risk]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kured, namespace: kube-system}
spec: {template: {spec: {containers: [{name: kured, args: [--concurrency=2, --blocking-pod-selector, app=backup]}]}}}
