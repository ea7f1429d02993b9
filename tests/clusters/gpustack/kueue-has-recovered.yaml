# Kueue became Ready after the error, and the ReplicaSet only backs off.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    budget: {maxUnavailable: 1}
    service: {ports: [{port: 443}]}
  gpustack-system/kueue-controller-manager:
    on: [n1, n2]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    budget: {maxUnavailable: 1}
    service: {ports: [{port: 443}]}
    pod:
      status:
        conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-03-02T09:58:00Z'}]
        containerStatuses:
          - {name: main, ready: true, restartCount: 0, state: {running: {startedAt: '2026-03-02T09:58:00Z'}}}
  shop/web:
    on: [n3]
    object: {spec: {replicas: 2}}
    replicaSet:
      spec: {replicas: 2}
      status:
        conditions:
          - {type: ReplicaFailure, status: 'True', reason: FailedCreate, lastTransitionTime: '2026-03-02T09:55:00Z',
             message: 'Internal error occurred: failed calling webhook "mpod.kb.io": connect: connection refused'}
  shop/cart:
    on: [n3]
    object: {spec: {replicas: 2}}
    replicaSet:
      spec: {replicas: 2}
      status:
        conditions:
          - {type: ReplicaFailure, status: 'True', reason: FailedCreate, lastTransitionTime: '2026-03-02T09:50:00Z',
             message: 'Internal error occurred: failed calling webhook "mpod.kb.io": no endpoints available'}
cases:
  the webhook is not down:
    {ask: [verify], verdict: safe, exit: 0, absent: [webhook-down]}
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
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: gpustack-system},
  spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: c1f6bfd2.kueue.x-k8s.io, namespace: gpustack-system},
  spec: {holderIdentity: kueue-controller-manager-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
