# Argo CD runs a pre-install hook at every sync, and this one fits on no node.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  shop/web:
    on: [n1, n2]
    container: {image: 'app:1'}
    startup: 20
    object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:shop/web'}}}
cases:
  the sync stalls:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-runs-a-hook-earlier-than-helm.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
