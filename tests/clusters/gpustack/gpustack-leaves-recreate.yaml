# Helm 4 cannot roll a Deployment back to Recreate, because the server has defaulted its rollingUpdate.
nodes: [n1, n2, n3]
allNodes: {labels: {kubernetes.io/os: linux}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1]
    selector: &worker {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    hashed: true
    container: {image: 'example.com/worker:1', readinessProbe: {tcpSocket: {port: 9443}}, resources: {limits: {memory: 8Gi}, requests: {memory: 1Gi}}}
    service: {ports: [{port: 443, targetPort: 9443}]}
    object:
      metadata: {labels: {app.kubernetes.io/instance: gpustack-operator, helm.sh/chart: gpustack-operator-0.9.2}}
      spec: {strategy: {type: Recreate}}
  gpustack-system/csi-s3-controller:
    on: [n1]
    selector: {app: csi-s3-controller}
    hashed: true
    container: {name: csi-provisioner, args: [--leader-election]}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator}}, spec: {strategy: {type: Recreate}}}
cases:
  the upgrade and its rollback are applied on the client:
    ask: [values, generate]
    exit: 0
    shows: ['REVISION=$(helm history gpustack-operator', 'helm rollback gpustack-operator "${REVISION:?}"', --server-side=false]
    hides: [kubectl patch]
  that is a cost of the values:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [webhook-unserved]
    shows: [cannot return csi-s3-controller to Recreate]
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: gpustack-system}, spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59.000000Z'}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: gpustack-worker-mutation}
webhooks:
  - name: mutate.gpustack-worker.core.v1.pod
    clientConfig: {service: {namespace: gpustack-system, name: gpustack-operator-worker, port: 443}}
    failurePolicy: Fail
    objectSelector: {matchExpressions: [{key: kueue.x-k8s.io/queue-name, operator: Exists}]}
    rules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE]}]
