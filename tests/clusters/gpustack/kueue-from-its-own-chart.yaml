nodes: [n1, n2, n3]
allNodes: {labels: {kubernetes.io/os: linux}}
namespaces: [ml]
run:
  kueue-system/kueue-controller-manager:
    on: [n1]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    hashed: true
    container: {name: manager, readinessProbe: {tcpSocket: {port: 9443}}}
    object: {metadata: {labels: {app.kubernetes.io/instance: kueue, helm.sh/chart: kueue-0.18.6}, annotations: {meta.helm.sh/release-name: kueue, meta.helm.sh/release-namespace: kueue-system}}}
cases:
  the fix has the keys of that chart:
    ask: [drain-preflight, n1]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [{webhook-unserved: unsafe}]
    shows: ['controllerManager:']
    hides: ['(release kueue), 2 replicas']
---
{apiVersion: v1, kind: Service, metadata: {name: kueue-webhook-service, namespace: kueue-system}, spec: {selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}, ports: [{port: 443, targetPort: 9443}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: mpod-kb-io}, webhooks: [{name: mpod.kb.io, clientConfig: {service: {namespace: kueue-system, name: kueue-webhook-service, port: 443}}, failurePolicy: Fail, sideEffects: None, admissionReviewVersions: [v1], rules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE]}], namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, kueue-system]}]}}]}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: c1f6bfd2.kueue.x-k8s.io, namespace: kueue-system}, spec: {holderIdentity: kueue-controller-manager-1-0_1f0e, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58.000000Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n1, namespace: kube-node-lease}, spec: {holderIdentity: n1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59.000000Z'}}
