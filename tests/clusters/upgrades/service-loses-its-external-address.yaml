# An upgrade without its values falls back to the chart's ClusterIP.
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
  the outside clients are cut off:
    ask: [rollout-preflight, --with, tests/clusters/with/service-loses-its-external-address.yaml]
    verdict: at-risk
    exit: 1
    findings: [{clients-cut-off: at-risk}]
---
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: app
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: app}
spec: {clusterIP: 10.96.0.138, selector: {app: web}, ports: [{port: 80, targetPort: 8000}], type: LoadBalancer}
status: {loadBalancer: {ingress: [{ip: 192.0.2.10}]}}
