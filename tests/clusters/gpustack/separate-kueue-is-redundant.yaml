nodes: [n1, n2, n3]
allNodes: {labels: {kubernetes.io/os: linux}}
namespaces: [ml]
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n3]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    hashed: true
    container: {readinessProbe: {tcpSocket: {port: 9443}}}
    spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}}}]}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator, helm.sh/chart: gpustack-operator-0.9.2}, annotations: {meta.helm.sh/release-name: gpustack-operator, meta.helm.sh/release-namespace: gpustack-system}}, spec: {strategy: {type: Recreate}}}
  kueue-system/kueue-controller-manager:
    on: [n1, n2]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    hashed: true
    container: {name: manager, readinessProbe: {tcpSocket: {port: 9443}}}
    spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}}}]}
    object: {metadata: {labels: {app.kubernetes.io/instance: kueue, helm.sh/chart: kueue-0.18.6}, annotations: {meta.helm.sh/release-name: kueue, meta.helm.sh/release-namespace: kueue-system}}}
cases:
  verify passes:
    ask: [verify]
    verdict: safe
    exit: 0
    hides: [controllerManager]
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: gpustack-operator-worker, namespace: gpustack-system}, spec: {minAvailable: 1, selector: {matchLabels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}}}, status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: gpustack-system}, spec: {holderIdentity: gpustack-operator-worker-1-0_1f0e, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58.000000Z'}}
---
{apiVersion: v1, kind: Service, metadata: {name: kueue-webhook-service, namespace: kueue-system}, spec: {selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}, ports: [{port: 443, targetPort: 9443}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: mpod-kb-io}, webhooks: [{name: mpod.kb.io, clientConfig: {service: {namespace: kueue-system, name: kueue-webhook-service, port: 443}}, failurePolicy: Fail, sideEffects: None, admissionReviewVersions: [v1], rules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE]}], namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, kueue-system]}]}}]}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: c1f6bfd2.kueue.x-k8s.io, namespace: kueue-system}, spec: {holderIdentity: kueue-controller-manager-1-0_1f0e, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58.000000Z'}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: kueue-controller-manager, namespace: kueue-system}, spec: {minAvailable: 1, selector: {matchLabels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}}}, status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n1, namespace: kube-node-lease}, spec: {holderIdentity: n1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59.000000Z'}}
