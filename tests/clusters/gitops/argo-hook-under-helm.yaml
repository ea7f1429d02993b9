# Helm knows only its own hook annotation, so this Job is an ordinary object with an immutable template.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2]
    requests: {cpu: 100m}
    container:
      name: app
      image: registry.example/app:1
      ports: [{containerPort: 8000}]
      readinessProbe: {httpGet: {path: /health, port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 5}}}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: app}, labels: {app.kubernetes.io/managed-by: Helm}}
cases:
  the Job is rejected:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-hook-under-helm.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  namespace: app
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations:
    meta.helm.sh/release-name: shop
    meta.helm.sh/release-namespace: app
    argocd.argoproj.io/hook: Sync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
spec: {template: {spec: {restartPolicy: Never, containers: [{name: run, image: 'registry.example/app:1'}]}}}
status: {succeeded: 1, conditions: [{type: Complete, status: 'True'}]}
