# The selector of the Service has a label that changes with each release. It drops all old pods at once, and has no endpoint until the first new pod is Ready, about 45 s later.
# https://github.com/stakater/application/pull/408
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  shop/api:
    on: [n3, n2, n1]
    selector: {app.kubernetes.io/name: api}
    labels: {build: '1041'}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: api
      image: 'registry.example/api:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 45
    object:
      metadata:
        labels: {app.kubernetes.io/name: api, build: '1041', app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: api, meta.helm.sh/release-namespace: shop}
cases:
  service selects only new pods:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/service-selects-only-new-pods.yaml]
    verdict: at-risk
    exit: 1
    findings: [{service-loses-endpoints: at-risk}]
    shows: [endpoint]
---
apiVersion: v1
kind: Service
metadata:
  name: api
  namespace: shop
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: api, meta.helm.sh/release-namespace: shop}
spec: {selector: {app.kubernetes.io/name: api, build: '1041'}, ports: [{name: main, port: 8080, targetPort: 8080}]}
