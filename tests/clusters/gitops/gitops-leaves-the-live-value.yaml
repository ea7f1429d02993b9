# With RespectIgnoreDifferences, Argo CD sends the live value of an ignored field.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
namespaces: [argocd]
run:
  shop/web:
    on: [n1, n2, n1]
    requests: {cpu: '2'}
    container: {image: 'app:1'}
    startup: 20
    object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:shop/web'}}}
cases:
  the replicas stay:
    ask: [rollout-preflight, --with, tests/clusters/with/gitops-leaves-the-live-value.yaml]
    verdict: safe
    exit: 0
    absent: [rollout-stalls]
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop, namespace: argocd}
spec:
  project: default
  source: {repoURL: 'https://git.example.com/apps.git', path: shop}
  destination: {server: 'https://kubernetes.default.svc', namespace: shop}
  syncPolicy: {automated: {prune: true}, syncOptions: [RespectIgnoreDifferences=true]}
  ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [/spec/replicas]}]
status: {resources: [{group: apps, version: v1, kind: Deployment, namespace: shop, name: web, status: Synced}]}
