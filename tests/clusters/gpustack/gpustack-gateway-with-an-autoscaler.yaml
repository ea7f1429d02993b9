# GPUStack's own chart and the operator are two releases in two namespaces.
nodes: [n1, n2, n3]
allNodes: {labels: {kubernetes.io/os: linux}}
run:
  gpustack/gpustack-server:
    on: [n2]
    kind: StatefulSet
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack, helm.sh/chart: gpustack-chart-0.1.0}}}
  gpustack/higress-gateway: {on: [n2], hashed: true}
  gpustack-system/gpustack-operator-worker:
    on: [n1, n3]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    container: {readinessProbe: {tcpSocket: {port: 9443}}}
    budget: {minAvailable: 1}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator, helm.sh/chart: gpustack-operator-0.9.2}}}
cases:
  the values raise the minimum of the autoscaler:
    {ask: [placement, -n, gpustack], verdict: at-risk, exit: 0, findings: [failure-outage], shows: ['autoscaling: minReplicas: 2']}
  the report names the other release:
    {ask: [values, generate], exit: 0, shows: [--release gpustack]}
  so does a verification that passes:
    {ask: [verify], verdict: safe, exit: 0, shows: [also check -n gpustack]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: higress-gateway, namespace: gpustack}
spec: {minReplicas: 1, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: higress-gateway}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: gpustack-system}, spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59.000000Z'}}
