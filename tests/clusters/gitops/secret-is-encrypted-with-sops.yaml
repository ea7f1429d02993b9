# The Kustomization has spec.decryption, so Flux decrypts the Secret first.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
namespaces: [flux-system]
run:
  shop/web:
    on: [n1, n2]
    container: {image: 'app:1'}
    startup: 20
    object: {metadata: {labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: flux-system}}}
cases:
  the Secret is not rejected:
    ask: [rollout-preflight, --with, tests/clusters/with/secret-is-encrypted-with-sops.yaml]
    verdict: safe
    exit: 0
    absent: [rollout-rejected]
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: flux-system}
spec:
  interval: 10m
  path: ./apps
  prune: true
  sourceRef: {kind: GitRepository, name: apps}
  decryption: {provider: sops, secretRef: {name: sops-age}}
status: {inventory: {entries: [{id: shop_web_apps_Deployment, v: v1}]}}
