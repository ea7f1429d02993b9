# The pre-upgrade hook runs before the ordinary objects are applied. Its ServiceAccount is an ordinary object that is new in this release, so the hook never gets a pod, and the upgrade times out.
# https://github.com/haproxytech/kubernetes-ingress/issues/810 https://github.com/sapcc/helm-charts/pull/11920
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
namespaces: [default, kube-system]
run:
  edge/gateway:
    on: [n1, n2]
    selector: {app.kubernetes.io/name: gateway}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: gateway
      image: 'registry.example/gateway:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    spec: {serviceAccountName: gateway}
    startup: 10
    object:
      metadata:
        labels: {app.kubernetes.io/name: gateway, app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: gateway, meta.helm.sh/release-namespace: edge}
cases:
  hook without its account:
    ask: [rollout-preflight, -n, edge, --with, tests/clusters/with/hook-without-its-account.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
    shows: [gateway-crds]
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: kube-system}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: default}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: edge}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: gateway, namespace: edge}}
---
apiVersion: v1
kind: Service
metadata:
  name: gateway
  namespace: edge
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: gateway, meta.helm.sh/release-namespace: edge}
spec: {selector: {app.kubernetes.io/name: gateway}, ports: [{name: main, port: 8080, targetPort: 8080}]}
