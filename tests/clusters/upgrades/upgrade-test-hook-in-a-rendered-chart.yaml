# helm install does not create the test hook's pod; minAvailable 3 of 3 replicas never allows an eviction
nodes: []
cases:
  test hook in a rendered chart:
    ask: [pdb, -A]
    partial: true
    verdict: unsafe
    exit: 0
    findings: [{pdb-never-allows: unsafe}]
    absent: [pdb-selects-others]
    hides: [1 when all pods are Ready]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  replicas: 3
  selector: {matchLabels: {app: api}}
  template: {metadata: {labels: {app: api}}, spec: {containers: [{name: c, image: i}]}}
---
{"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "api"}, "spec": {"minAvailable": 3, "selector": {"matchLabels": {"app": "api"}}}}
---
apiVersion: v1
kind: Pod
metadata: {name: api-test-connection, labels: {app: api}, annotations: {helm.sh/hook: test}}
spec: {restartPolicy: Never, containers: [{name: wget, image: busybox}]}
