nodes: [n1, n2, n3]
allNodes: {labels: {kubernetes.io/os: linux}}
nodeFields:
  n1: {allocatable: {cpu: '8', memory: 32Gi}}
  n2: {allocatable: {cpu: '8', memory: 32Gi}}
  n3: {allocatable: {cpu: '8', memory: 32Gi}}
namespaces: [shop]
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2, n3]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    hashed: true
    container: {resources: {requests: {cpu: 100m}}, readinessProbe: {tcpSocket: {port: 9443}}}
    spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}}, minDomains: 3}]}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator, app.kubernetes.io/name: gpustack-operator-worker, helm.sh/chart: gpustack-operator-0.9.2}}, spec: {strategy: {type: Recreate}}}
    each: [{}, {status: {phase: Running, conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:50Z'}]}}, {status: {phase: Running, conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:50Z'}]}}]
    service: {ports: [{port: 443, targetPort: 9443}]}
  gpustack-system/kueue-controller-manager:
    on: [n1, n2, n3]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    hashed: true
    container: {resources: {requests: {cpu: 100m}}, readinessProbe: {tcpSocket: {port: 9443}}}
    spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}}, matchLabelKeys: [pod-template-hash], minDomains: 3}]}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator}}}
cases:
  the first step is to wait:
    ask: [verify]
    verdict: unsafe
    exit: 1
    findings: [{failure-stays-down: unsafe}]
    shows: ['To do: wait for its pod']
    hides: [add a spare node]
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: gpustack-system}, spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59.000000Z'}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: gpustack-operator-worker, namespace: gpustack-system}, spec: {minAvailable: 2, selector: {matchLabels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}}}, status: {expectedPods: 3, currentHealthy: 1, desiredHealthy: 2, disruptionsAllowed: 0}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: gpustack-worker-mutation}, webhooks: [{name: mutate.gpustack-worker.core.v1.pod, clientConfig: {service: {namespace: gpustack-system, name: gpustack-operator-worker, port: 443}}, failurePolicy: Fail, sideEffects: None, admissionReviewVersions: [v1], rules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE]}], objectSelector: {matchExpressions: [{key: kueue.x-k8s.io/queue-name, operator: Exists}]}}]}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: c1f6bfd2.kueue.x-k8s.io, namespace: gpustack-system}, spec: {holderIdentity: kueue-controller-manager-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59.000000Z'}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: kueue-manager-pdb, namespace: gpustack-system}, spec: {minAvailable: 2, selector: {matchLabels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}}}, status: {expectedPods: 3, currentHealthy: 3, desiredHealthy: 2, disruptionsAllowed: 1}}
---
{apiVersion: v1, kind: Service, metadata: {name: kueue-webhook-service, namespace: gpustack-system}, spec: {selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}, ports: [{port: 443, targetPort: 9443}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: kueue-mutating-webhook-configuration}, webhooks: [{name: mpod.kb.io, clientConfig: {service: {namespace: gpustack-system, name: kueue-webhook-service, port: 443}}, failurePolicy: Fail, sideEffects: None, admissionReviewVersions: [v1], rules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE]}], namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, gpustack-system]}]}}]}
