# The API server rejects a preStop sleep that is longer than the grace period.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2]
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', ports: [{containerPort: 8000}], readinessProbe: {httpGet: {path: /health, port: 8000}}}
    spec: {terminationGracePeriodSeconds: 3}
    startup: 20
cases:
  the change is rejected:
    ask: [rollout-preflight, --with, tests/clusters/with/sleep-longer-than-the-grace-period.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
