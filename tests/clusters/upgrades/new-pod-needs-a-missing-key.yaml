# The kubelet creates no container whose variable needs a key that its Secret lacks.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2]
    requests: {cpu: 100m}
    container:
      name: app
      image: registry.example/app:1
      ports: [{containerPort: 8000}]
      readinessProbe: {httpGet: {path: /health, port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 5}}}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: app}, labels: {app.kubernetes.io/managed-by: Helm}}
cases:
  the rollout stalls:
    ask: [rollout-preflight, --with, tests/clusters/with/new-pod-needs-a-missing-key.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
    shows: [has no key db-password]
