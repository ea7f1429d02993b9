nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    service: {ports: [{port: 443}]}
  gpustack-system/kueue-controller-manager:
    on: []
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    service: {ports: [{port: 443}]}
  shop/web: {on: [n1, n2]}
cases:
  a drain advises the scale-up:
    ask: [n2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-created]
    shows: [kubectl scale deployment/kueue-controller-manager]
    hides: [No plan was found]
  leases names the rejected pods, and not the former holder:
    ask: [leases]
    verdict: unsafe
    exit: 0
    findings: [lease-stale]
    opens: [may reject new pods]
    shows: ['kueue-controller-manager: no leader for']
    hides: [not found, fits the holder]
  more nodes do not help:
    ask: [node-failure, --each]
    verdict: at-risk
    exit: 1
    document: {/risks/1/cure/text: scale kueue-controller-manager up again}
  verify opens with the rejected pods:
    ask: [verify]
    verdict: unsafe
    exit: 1
    findings: [webhook-down: unsafe, workload-down: unsafe]
    opens: [rejects new pods, kueue-controller-manager is scaled to 0]
    document: {/risks/0/cure/kind: proven}
  the outage comes before a possible one:
    ask: [placement]
    verdict: unsafe
    exit: 0
    findings: [failure-outage]
    opens: [kueue-controller-manager is scaled to 0]
  the audit blames Kueue for the stalled rollout:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls]
    opens: [kueue-controller-manager is scaled to 0]
    hides: [The rollout of web]
  a scoped audit names the outage:
    ask: [audit, -n, shop]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls]
    absent: [webhook-down]
    shows: [kueue-controller-manager is scaled to 0]
  Kueue has no leader:
    ask: [leases]
    verdict: unsafe
    exit: 0
    findings: [lease-stale: unsafe]
    opens: [scaled to 0]
  accepting a possible outage does not accept this one:
    ask: [verify, '--accept=webhook-unserved,failure-outage']
    verdict: unsafe
    exit: 1
    findings: [webhook-down]
    opens: [scaled to 0]
  a drain keeps its verdict, and names the outage:
    ask: [n3]
    verdict: safe
    exit: 0
    outcome: finishes
    shows: ['broken now: a webhook rejects new pods']
  a failure does the same:
    ask: [node-failure, n3]
    verdict: safe
    exit: 0
    shows: ['broken now: a webhook rejects new pods']
  the scale-up also elects a leader:
    ask: [leases, --with, kubectl scale deployment/kueue-controller-manager -n gpustack-system --replicas=1]
    verdict: at-risk
    exit: 0
    findings: [leader-without-standby]
    absent: [lease-stale]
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
