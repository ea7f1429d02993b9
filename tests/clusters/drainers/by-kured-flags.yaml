# kured drains two nodes at a time, and no node on which a backup runs.
nodes: [n1, n2, n3]
namespaces: [kube-system]
run:
  app/web: {on: [n1, n2]}
  app/backup: {on: [n3, n3]}
cases:
  kured drains two nodes together with --concurrency=2:
    {ask: [drain-plan, n1, n2, --by, kured], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], absent: [pod-awaited]}
  "--max-unavailable overrides the concurrency of kured":
    {ask: [drain-plan, n1, n2, --by, kured, --max-unavailable, "1"], verdict: safe, outcome: finishes, exit: 0}
  kured does not drain a node with a blocking pod:
    {ask: [n3, --by, kured], verdict: at-risk, outcome: finishes, exit: 1, findings: [pod-awaited: at-risk]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kured, namespace: kube-system}
spec: {template: {spec: {containers: [{name: kured, args: [--concurrency=2, --blocking-pod-selector, app=backup]}]}}}
