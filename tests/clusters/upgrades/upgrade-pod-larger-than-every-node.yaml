# The new pod requests more memory than any node has. No label or taint is involved.
nodes: [n1, n2, n3]
run:
  db/store:
    on: [n1, n2, n3]
    kind: StatefulSet
    container: {image: 'app:1'}
    object:
      metadata: {annotations: {meta.helm.sh/release-name: db, meta.helm.sh/release-namespace: db}, labels: {app.kubernetes.io/managed-by: Helm}}
      spec: {serviceName: store}
cases:
  the cure is about the requests:
    ask: [rollout-preflight, --with, tests/clusters/with/pod-is-larger-than-every-node.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
    hides: [labels and taints]
    shows: [lower the requests of store]
