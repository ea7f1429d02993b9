# An Ingress outside the release names the port that the Service loses.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  search/vectors:
    on: [n1, n2]
    container: {image: 'app:1', ports: [{containerPort: 8080}]}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: db, meta.helm.sh/release-namespace: search}, labels: {app.kubernetes.io/managed-by: Helm}}
cases:
  the Ingress loses its backend:
    ask: [rollout-preflight, --with, tests/clusters/with/service-loses-a-port.yaml]
    verdict: at-risk
    exit: 1
    findings: [{clients-cut-off: at-risk}]
    shows: [Service vectors]
---
apiVersion: v1
kind: Service
metadata:
  name: vectors
  namespace: search
  annotations: {meta.helm.sh/release-name: db, meta.helm.sh/release-namespace: search}
  labels: {app.kubernetes.io/managed-by: Helm}
spec: {selector: {app: vectors}, ports: [{name: http, port: 80, targetPort: 8080}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: public, namespace: search}
spec: {rules: [{host: vectors.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: vectors, port: {number: 80}}}}]}}]}
