# With Force=true and Replace=true, a changed Job is deleted and created again.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  shop/web:
    on: [n1, n2]
    container: {image: 'app:1'}
    startup: 20
    object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:shop/web'}}}
cases:
  the Job is not rejected:
    ask: [rollout-preflight, --with, tests/clusters/with/gitops-creates-a-changed-job-again.yaml]
    verdict: safe
    exit: 0
    absent: [rollout-rejected]
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  namespace: shop
  annotations: {argocd.argoproj.io/sync-options: 'Force=true,Replace=true', argocd.argoproj.io/tracking-id: 'shop:batch/Job:shop/migrate'}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'app:1'}]}}}
status: {succeeded: 1, conditions: [{type: Complete, status: 'True'}]}
