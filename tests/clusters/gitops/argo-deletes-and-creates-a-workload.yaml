# With Force=true and Replace=true, Argo CD deletes an object at every sync.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  shop/web:
    on: [n1, n2, n1]
    container: {image: 'app:1'}
    startup: 20
    object:
      metadata:
        annotations: {argocd.argoproj.io/sync-options: 'Force=true,Replace=true', argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:shop/web'}
cases:
  all pods stop:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-deletes-and-creates-a-workload.yaml]
    verdict: at-risk
    exit: 1
    findings: [{change-deletes: at-risk}, {single-replica: at-risk}]
    hides: [keeps at least 3 of 3]
