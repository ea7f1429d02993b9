nodes: [n1, n2]
allNodes: {labels: {kubernetes.io/os: linux}}
nodeFields:
  n1: {labels: {kubernetes.io/arch: amd64}}
  n2: {labels: {kubernetes.io/arch: arm64}}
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
cases:
  the report notes the image:
    {ask: [values, generate], exit: 0, shows: ['example.com/worker:1 is not known to run on n2'], hides: ['To do:']}
  the values are the fix:
    {ask: [placement], verdict: unsafe, exit: 0, findings: [webhook-unserved], shows: [run 2 replicas of gpustack-operator-worker], hides: [add a node]}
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
