kind: State
title: "pods deleted on a node whose kubelet is silent, one with a finalizer, --skip-wait-for-delete-timeout"
rule: "pods that have been Terminating for longer are not waited for"
reports:
  - https://github.com/kubernetes-sigs/cluster-api/issues/1870
nodes: [{name: n1, notReady: true}, {name: n2}]
place:
  Deployment/app/web: [n1, n2]
  Deployment/app/held: [n1]
steps:
  - delete: [Deployment/app/web, Deployment/app/held]
  - settle: 4                            # past the grace period and the timeout, which count in whole seconds
  - drain: {nodes: [n1], flags: [--skip-wait-for-delete-timeout=1]}
expect:
  verdict: safe
  outcome: finishes
  absent: [node-not-responding, stuck-terminating]
  happens: {gone: 0, terminating: 2}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: main, image: example}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: held, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: held}}
  template:
    metadata: {labels: {app: held}, finalizers: [example.com/keep]}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: main, image: example}]
