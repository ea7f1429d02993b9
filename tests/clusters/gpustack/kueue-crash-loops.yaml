nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    service: {ports: [{port: 443}]}
  gpustack-system/kueue-controller-manager:
    on: [n1, n2]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    service: {ports: [{port: 443}]}
    waiting: CrashLoopBackOff
  shop/web: {on: [n1], object: {spec: {replicas: 2}}, replicaSet: {spec: {replicas: 2}}}
cases:
  placement opens with the crash:
    ask: [placement]
    verdict: unsafe
    exit: 0
    findings: [webhook-down: unsafe, workload-down: unsafe]
    opens: [rejects new pods, kueue-controller-manager crash-loops]
    shows: [kubectl logs kueue-controller-manager-1-0]
  a pod that the webhook rejects has the same cause:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [replicas-not-ready]
    shows: ["That also affects web"]
  nobody can take the released lease:
    ask: [leases]
    verdict: unsafe
    exit: 0
    findings: [lease-stale: unsafe]
    opens: [kueue-controller-manager has no leader, crash-loops]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: kueue-controller-manager}
webhooks:
  - name: mpod.kb.io
    failurePolicy: Fail
    clientConfig: {service: {namespace: gpustack-system, name: kueue-controller-manager}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack-system}
spec: {holderIdentity: 'gpustack-operator-worker-1-0_1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58Z'}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: c1f6bfd2.kueue.x-k8s.io, namespace: gpustack-system}
spec: {holderIdentity: '', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:00:00Z'}
