kind: State
title: "the controller that sets a readiness gate is evicted too, and stays Pending"
rule: "no replacement becomes Ready, so the PDB keeps the second pod"
nodes: [{name: n1, labels: {pool: system}}, {name: n2}]
place:
  Deployment/app/aws-load-balancer-controller: [n1]
  Deployment/app/web: [n1, n1]
steps:
  - drain: {nodes: [n1]}
expect:
  verdict: unsafe
  outcome: hangs
  findings: [pdb-blocks-drain, replica-never-ready]
  happens: {gone: 2, pending: 1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {test.gpustack-ha/start-delay: "1"}}
    spec: {readinessGates: [{conditionType: target-health.elbv2.k8s.aws/k8s-app-web}], containers: [{name: main, image: example}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: aws-load-balancer-controller, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: aws-load-balancer-controller}}
  template:
    metadata: {labels: {app.kubernetes.io/name: aws-load-balancer-controller}}
    spec: {nodeSelector: {pool: system}, containers: [{name: main, image: example}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
