# The manifests have no marks, but are most of one application.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  shop/web:
    on: [n1, n2]
    container: {image: 'app:1', ports: [{containerPort: 8080}]}
    startup: 20
    object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:shop/web'}}}
  shop/worker:
    on: [n1, n2]
    container: {image: 'app:1'}
    startup: 20
    object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:shop/worker'}}}
cases:
  the answer names the omitted workload:
    ask: [rollout-preflight, --with, tests/clusters/with/gitops-prunes-what-the-manifests-omit.yaml]
    verdict: unknown
    exit: 3
    findings: [{not-assessed: unknown}]
    shows: [whether Deployment worker is deleted, argocd app manifests shop]
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop, annotations: {argocd.argoproj.io/tracking-id: 'shop:/Service:shop/web'}}
spec: {selector: {app: web}, ports: [{name: http, port: 80, targetPort: 8080}]}
