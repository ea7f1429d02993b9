nodes: [n1, n2, n3]
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    service: {ports: [{port: 443}]}
cases:
  the lease of a node dates the dump:
    ask: [leases]
    verdict: unsafe
    exit: 0
    findings: [lease-stale: unsafe]
    opens: [gpustack-operator-worker has no leader]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack-system}
spec: {holderIdentity: 'gpustack-operator-worker-1-0_1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:00:00Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: n1, namespace: kube-node-lease}
spec: {holderIdentity: 'n1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58Z'}
