nodes: [n1, n2, n3]
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    service: {ports: [{port: 443}]}
cases:
  it may have been listed earlier:
    ask: [leases]
    verdict: at-risk
    exit: 0
    findings: [lease-stale: at-risk]
    opens: [gpustack-operator-worker may have no leader]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack-system}
spec: {holderIdentity: 'gpustack-operator-worker-1-0_1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:10Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: n1, namespace: kube-node-lease}
spec: {holderIdentity: 'n1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58Z'}
