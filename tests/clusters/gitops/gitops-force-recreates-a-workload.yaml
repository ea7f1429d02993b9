# The selector is immutable, so Flux's force option deletes the Deployment with its pods.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
namespaces: [flux-system]
run:
  shop/web:
    on: [n1, n2, n1]
    container: {image: 'app:1'}
    startup: 20
    object:
      metadata:
        annotations: {kustomize.toolkit.fluxcd.io/force: enabled}
        labels: {kustomize.toolkit.fluxcd.io/name: shop, kustomize.toolkit.fluxcd.io/namespace: flux-system}
cases:
  all pods stop:
    ask: [rollout-preflight, --with, tests/clusters/with/gitops-force-recreates-a-workload.yaml]
    verdict: at-risk
    exit: 1
    findings: [{change-deletes: at-risk}, {single-replica: at-risk}]
    absent: [rollout-rejected]
    hides: [keeps at least 3 of 3]
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: shop, namespace: flux-system}
spec: {interval: 10m, path: ./shop, prune: true, sourceRef: {kind: GitRepository, name: apps}}
status: {inventory: {entries: [{id: shop_web_apps_Deployment, v: v1}]}}
