# kubectl prunes nothing, and ignores the options of Argo CD.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
namespaces: [argocd]
run:
  shop/web:
    on: [n1, n2, n1]
    container: {image: 'app:1'}
    startup: 20
    object:
      metadata:
        annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:shop/web', argocd.argoproj.io/sync-options: 'Force=true,Replace=true'}
  shop/worker:
    on: [n1, n2]
    container: {image: 'app:1'}
    startup: 20
    object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:shop/worker'}}}
cases:
  nothing is pruned:
    ask: [rollout-preflight, --with, kubectl apply -f tests/clusters/with/gitops-part-is-applied-with-kubectl.yaml]
    verdict: safe
    exit: 0
    absent: [change-deletes]
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop, namespace: argocd}
spec:
  project: default
  source: {repoURL: 'https://git.example.com/apps.git', path: shop}
  destination: {server: 'https://kubernetes.default.svc', namespace: shop}
  syncPolicy: {}
status:
  resources:
    - {group: apps, version: v1, kind: Deployment, namespace: shop, name: web, status: Synced}
    - {group: apps, version: v1, kind: Deployment, namespace: shop, name: worker, status: Synced}
