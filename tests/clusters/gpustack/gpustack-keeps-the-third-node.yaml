# The Cluster Autoscaler keeps a node whose pods fit nowhere, and starts no drain.
nodes: [n1, n2, n3]
allNodes: {labels: {kubernetes.io/os: linux}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2, n3]
    selector: &worker {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    hashed: true
    container: {image: 'example.com/worker:1', readinessProbe: {tcpSocket: {port: 9443}}, resources: {limits: {memory: 8Gi}, requests: {memory: 1Gi}}}
    service: {ports: [{port: 443, targetPort: 9443}]}
    object:
      metadata: {labels: {app.kubernetes.io/instance: gpustack-operator, helm.sh/chart: gpustack-operator-0.9.2}}
      spec: {strategy: {type: Recreate}}
    spec: {volumes: [{name: tmp, emptyDir: {}}], topologySpreadConstraints: [{maxSkew: 1, minDomains: 3, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: *worker}}]}
    budget: {minAvailable: 2}
cases:
  an annotation does not help:
    ask: [n1, --by, cluster-autoscaler]
    verdict: at-risk
    outcome: fails
    exit: 1
    findings: [replacement-pending]
    shows: [values generate --nodes 2]
    hides: [safe-to-evict, ScaleDownFailed, after 2 min]
  the workloads match the values:
    {ask: [values, generate], exit: 0, shows: [already match]}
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
