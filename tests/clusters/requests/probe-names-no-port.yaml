# The API server accepts a port name that the container lacks, and the probe never passes.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2]
    requests: {cpu: 100m}
    container:
      name: app
      image: registry.example/app:1
      ports: [{containerPort: 8000, name: http}]
      lifecycle: {preStop: {sleep: {seconds: 5}}}
      readinessProbe: {httpGet: {path: /health, port: http}}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: app}, labels: {app.kubernetes.io/managed-by: Helm}}
cases:
  the rollout stalls:
    ask: [rollout-preflight, --with, tests/clusters/with/probe-names-no-port.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
