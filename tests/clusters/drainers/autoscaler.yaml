# The Cluster Autoscaler runs on n3. web is tied to n1 by its name, and api by a label that a new node would have.
nodes: [n1, n2, n3, n4]
run:
  app/web: {on: [n1], spec: {nodeSelector: {kubernetes.io/hostname: n1}}}
  app/db: {on: [n2]}
  app/api: {on: [n4], spec: {nodeSelector: {eks.amazonaws.com/nodegroup: large}}}
  kube-system/cluster-autoscaler: {on: [n3]}
cases:
  no new node would take a pod that is tied to its node:
    {ask: [n1], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe]}
  a replacement that fits on another node is not reported as Pending:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [replacement-pending]}
  a new node would take the replacement:
    {ask: [n4, --max-downtime, 1h], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk], shows: [unless the Cluster Autoscaler adds a node to pool large]}
  an autoscaler that cannot return adds no node:
    ask: [node-failure, n3, n4, --with, 'kubectl taint node n1 n2 full=true:NoSchedule']
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down: unsafe]
---
apiVersion: v1
kind: Node
metadata: {name: n4, labels: {kubernetes.io/hostname: n4, eks.amazonaws.com/nodegroup: large}}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
