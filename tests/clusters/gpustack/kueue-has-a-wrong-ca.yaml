# Kueue is Ready, but a ReplicaSet records that the API server does not trust it.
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
  shop/web:
    on: [n3]
    object: {spec: {replicas: 2}}
    replicaSet:
      spec: {replicas: 2}
      status:
        conditions:
          - {type: ReplicaFailure, status: 'True', reason: FailedCreate, lastTransitionTime: '2026-03-02T09:55:00Z',
             message: 'Internal error occurred: failed calling webhook "mpod.kb.io": x509: certificate signed by unknown authority'}
cases:
  verify opens with the certificate:
    {ask: [verify], verdict: unsafe, exit: 1, findings: [webhook-down: unsafe], opens: [certificate of webhook mpod.kb.io], saved: true}
  an evicted pod is not replaced:
    {ask: [n3], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-not-created], opens: [certificate], hides: [scale web]}
  a rollout stalls:
    {ask: [rollout-preflight, deploy/web, -n, shop], verdict: unsafe, exit: 1, findings: [rollout-stalls], opens: [certificate]}
  its endpoints are no comfort:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, shows: [broken now], hides: [keeps 1 of 2]}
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
