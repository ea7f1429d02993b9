# This is the output of helm template, and Helm deletes what it omits.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  shop/web:
    on: [n1, n2]
    container: {image: 'app:1'}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}, labels: {app.kubernetes.io/managed-by: Helm}}
  shop/admin:
    on: [n1]
    container: {image: 'app:1'}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}, labels: {app.kubernetes.io/managed-by: Helm}}
cases:
  the answer names the omitted workload:
    ask: [rollout-preflight, --with, tests/clusters/with/template-omits-a-workload-of-its-release.yaml]
    verdict: unknown
    exit: 3
    findings: [{not-assessed: unknown}]
    shows: [whether Deployment admin is deleted]
