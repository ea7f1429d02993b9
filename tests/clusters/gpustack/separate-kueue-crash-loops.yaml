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
    on: [n2]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    hashed: true
    container: {name: manager, readinessProbe: {tcpSocket: {port: 9443}}}
    object: {metadata: {labels: {app.kubernetes.io/instance: kueue, helm.sh/chart: kueue-0.18.6}, annotations: {meta.helm.sh/release-name: kueue, meta.helm.sh/release-namespace: kueue-system}}}
    each: [{status: {phase: Running, startTime: '2026-03-01T10:00:00Z', conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-01T10:00:00Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:46:40Z'}], containerStatuses: [{name: manager, ready: false, restartCount: 16, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {reason: OOMKilled, exitCode: 137, startedAt: '2026-03-02T09:57:20Z', finishedAt: '2026-03-02T09:58:00Z'}}}]}}]
cases:
  leases names the crash:
    ask: [leases]
    verdict: unsafe
    exit: 0
    findings: [lease-stale]
    shows: [OOMKilled]
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: gpustack-operator-worker, namespace: gpustack-system}, spec: {minAvailable: 1, selector: {matchLabels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}}}, status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 1, disruptionsAllowed: 1}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: gpustack-system}, spec: {holderIdentity: gpustack-operator-worker-1-0_1f0e, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58.000000Z'}}
---
{apiVersion: v1, kind: Service, metadata: {name: kueue-webhook-service, namespace: kueue-system}, spec: {selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}, ports: [{port: 443, targetPort: 9443}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: mpod-kb-io}, webhooks: [{name: mpod.kb.io, clientConfig: {service: {namespace: kueue-system, name: kueue-webhook-service, port: 443}}, failurePolicy: Fail, sideEffects: None, admissionReviewVersions: [v1], rules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE]}], namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, kueue-system]}]}}]}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: c1f6bfd2.kueue.x-k8s.io, namespace: kueue-system}, spec: {holderIdentity: kueue-controller-manager-1-0_1f0e, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:57:55.000000Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n1, namespace: kube-node-lease}, spec: {holderIdentity: n1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59.000000Z'}}
