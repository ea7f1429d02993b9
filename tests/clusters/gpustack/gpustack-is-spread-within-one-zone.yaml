nodes: [a1, a2, a3, b1, c1]
allNodes: {labels: {kubernetes.io/os: linux}}
nodeFields:
  a1: {labels: {topology.kubernetes.io/zone: a}}
  a2: {labels: {topology.kubernetes.io/zone: a}}
  a3: {labels: {topology.kubernetes.io/zone: a}}
  b1: {labels: {topology.kubernetes.io/zone: b}}
  c1: {labels: {topology.kubernetes.io/zone: c}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [a1, a2, a3]
    selector: &worker {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    hashed: true
    container: {image: 'example.com/worker:1', readinessProbe: {tcpSocket: {port: 9443}}, resources: {limits: {memory: 8Gi}, requests: {memory: 1Gi}}}
    service: {ports: [{port: 443, targetPort: 9443}]}
    object:
      metadata: {labels: {app.kubernetes.io/instance: gpustack-operator, helm.sh/chart: gpustack-operator-0.9.2}}
      spec: {strategy: {type: Recreate}}
    spec: {topologySpreadConstraints: [{maxSkew: 1, minDomains: 3, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: *worker}}]}
    budget: {minAvailable: 2}
cases:
  the failure of the zone points to the values:
    ask: [node-failure, --each-zone]
    verdict: unsafe
    exit: 1
    findings: [webhook-unserved]
    shows: [let the replicas of gpustack-operator-worker prefer different zones]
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
