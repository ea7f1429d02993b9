# A LoadBalancer that becomes a ClusterIP loses its outside address.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  edge/gateway:
    on: [n1, n2]
    container: {image: 'app:1', ports: [{containerPort: 8080}]}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: edge, meta.helm.sh/release-namespace: edge}, labels: {app.kubernetes.io/managed-by: Helm}}
cases:
  the outside clients are cut off:
    ask: [rollout-preflight, --with, tests/clusters/with/service-is-no-longer-exposed.yaml]
    verdict: at-risk
    exit: 1
    findings: [{clients-cut-off: at-risk}]
    shows: [gateway]
---
apiVersion: v1
kind: Service
metadata:
  name: gateway
  namespace: edge
  annotations: {meta.helm.sh/release-name: edge, meta.helm.sh/release-namespace: edge}
  labels: {app.kubernetes.io/managed-by: Helm}
spec: {selector: {app: gateway}, ports: [{name: http, port: 80, targetPort: 8080}], type: LoadBalancer}
status: {loadBalancer: {ingress: [{ip: 192.0.2.10}]}}
