# Helm 4.2.1 to 4.2.4 print these two lines on standard output before the manifests of an OCI chart.
# https://github.com/helm/helm/issues/32215
nodes: [n1, n2, n3]
allNodes: {allocatable: {nvidia.com/gpu: '2'}}
run:
  app/web:
    on: [n1, n2]
    hashed: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}}
    startup: 20
cases:
  Helm template of an oci chart:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/helm-template-of-an-oci-chart.yaml]
    verdict: safe
    exit: 0
