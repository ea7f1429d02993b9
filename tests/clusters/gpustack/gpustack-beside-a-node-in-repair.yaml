nodes: [n1, n2, n3]
allNodes: {labels: {kubernetes.io/os: linux}}
nodeFields:
  n1: {allocatable: {cpu: '8', memory: 32Gi}}
  n2: {allocatable: {cpu: '8', memory: 32Gi}}
  n3: {allocatable: {cpu: '8', memory: 32Gi}, object: {spec: {taints: [{key: maintenance, value: bad-disk, effect: NoExecute}]}}}
namespaces: [default]
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    hashed: true
    container: {readinessProbe: {tcpSocket: {port: 9443}}}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator}}}
  gpustack-system/kueue-controller-manager:
    on: [n2]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    hashed: true
    container: {name: manager, readinessProbe: {tcpSocket: {port: 9443}}}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator}}}
cases:
  the values do not tolerate its taint:
    ask: [placement]
    verdict: unsafe
    exit: 0
    findings: [{webhook-unserved: unsafe}]
    hides: [maintenance]
    shows: ['replicas: 2']
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n1, namespace: kube-node-lease}, spec: {holderIdentity: n1, leaseDurationSeconds: 40, renewTime: '2026-03-02T10:00:00.000000Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n2, namespace: kube-node-lease}, spec: {holderIdentity: n2, leaseDurationSeconds: 40, renewTime: '2026-03-02T10:00:00.000000Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n3, namespace: kube-node-lease}, spec: {holderIdentity: n3, leaseDurationSeconds: 40, renewTime: '2026-03-02T10:00:00.000000Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: gpustack-system}, spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59.000000Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: c1f6bfd2.kueue.x-k8s.io, namespace: gpustack-system}, spec: {holderIdentity: kueue-controller-manager-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59.000000Z'}}
---
{apiVersion: v1, kind: Service, metadata: {name: kueue-webhook-service, namespace: gpustack-system}, spec: {selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}, ports: [{port: 443, targetPort: 9443}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: kueue-mutating-webhook-configuration}, webhooks: [{name: mpod.kb.io, clientConfig: {service: {namespace: gpustack-system, name: kueue-webhook-service, port: 443}}, failurePolicy: Fail, sideEffects: None, admissionReviewVersions: [v1], rules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE]}], namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, gpustack-system]}]}}]}
