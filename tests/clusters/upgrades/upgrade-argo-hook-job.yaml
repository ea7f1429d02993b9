# Argo CD deletes a hook before it creates it again, so its template may change.
# https://argo-cd.readthedocs.io/en/release-2.12/user-guide/resource_hooks/
nodes: [n1, n2, n3]
allNodes: {allocatable: {nvidia.com/gpu: '2'}}
run:
  app/web:
    on: [n1, n2]
    hashed: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}}
    startup: 20
cases:
  argo hook job:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/argo-hook-job.yaml]
    verdict: safe
    exit: 0
    absent: [rollout-rejected]
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {argocd.argoproj.io/hook: PreSync}, namespace: app}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: m, image: 'registry.example/app:1'}]}}}
status: {succeeded: 1, conditions: [{type: Complete, status: 'True'}]}
