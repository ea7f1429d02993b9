kind: State
title: "both replicas of an aggregated API on the nodes of one drain, without a PDB"
rule: "kubectl goes on to the next node before the first replacement is Ready"
nodes: [{name: n1}, {name: n2}, {name: n3}]
place:
  Deployment/app/metrics: [n1, n2]
probe:
  - apiservice: v1.metrics.example.com
steps:
  - drain: {nodes: [n1, n2]}
expect:
  verdict: at-risk
  outcome: finishes
  findings: [apiservice-unserved]
  happens: {gone: 2, landed: 2, refused: [v1.metrics.example.com]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: metrics, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: metrics}}
  template:
    metadata: {labels: {app: metrics}, annotations: {test.gpustack-ha/start-delay: "8"}}
    spec:
      containers: [{name: main, image: example, ports: [{containerPort: 8443, name: https}]}]
---
apiVersion: v1
kind: Service
metadata: {name: metrics, namespace: app}
spec:
  selector: {app: metrics}
  ports: [{port: 443, targetPort: https}]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.metrics.example.com}
spec:
  group: metrics.example.com
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 100
  service: {name: metrics, namespace: app}
