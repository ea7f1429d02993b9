nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    service: {ports: [{port: 443}]}
    waiting: ImagePullBackOff
    container: {image: example.com/worker:2}
cases:
  verify names the image:
    ask: [verify]
    verdict: unsafe
    exit: 1
    findings: [webhook-down: unsafe]
    opens: ['gpustack-operator-worker cannot pull image example.com/worker:2']
  so does the audit:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [workload-down: unsafe]
    opens: [cannot pull image]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: gpustack-operator-worker}
webhooks:
  - name: mutate.gpustack.ai
    failurePolicy: Fail
    clientConfig: {service: {namespace: gpustack-system, name: gpustack-operator-worker}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack-system}
spec: {holderIdentity: 'gpustack-operator-worker-1-0_1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58Z'}
