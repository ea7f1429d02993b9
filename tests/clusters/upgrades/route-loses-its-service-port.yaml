# The Service moves from port 80 to 8080, and an Ingress still names 80.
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
  the Ingress loses its backend:
    ask: [rollout-preflight, --with, tests/clusters/with/route-loses-its-service-port.yaml]
    verdict: at-risk
    exit: 1
    findings: [{clients-cut-off: at-risk}]
    shows: [Ingress storefront leads to port 80]
---
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: app
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: app}
spec: {clusterIP: 10.96.0.138, selector: {app: web}, ports: [{port: 80, targetPort: 8000}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: storefront, namespace: app}
spec:
  ingressClassName: nginx
  rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
