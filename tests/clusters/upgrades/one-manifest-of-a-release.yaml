# One object without Helm's `# Source:` line is no rendering of its release.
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
  it is only a part:
    ask: [rollout-preflight, --with, tests/clusters/with/one-manifest-of-a-release.yaml]
    verdict: safe
    exit: 0
    absent: [change-deletes]
    shows: [the other objects of release shop stay]
