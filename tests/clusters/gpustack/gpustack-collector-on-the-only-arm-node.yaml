nodes: [n1, n2]
allNodes: {labels: {kubernetes.io/os: linux}}
nodeFields:
  n1: {labels: {kubernetes.io/arch: amd64}}
  n2: {labels: {kubernetes.io/arch: arm64}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: &worker {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    hashed: true
    container: {image: 'example.com/worker:1', readinessProbe: {tcpSocket: {port: 9443}}, resources: {limits: {memory: 8Gi}, requests: {memory: 1Gi}}}
    service: {ports: [{port: 443, targetPort: 9443}]}
    object:
      metadata: {labels: {app.kubernetes.io/instance: gpustack-operator, helm.sh/chart: gpustack-operator-0.9.2}}
      spec: {strategy: {type: Recreate}}
    spec: {topologySpreadConstraints: [{maxSkew: 1, minDomains: 2, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: *worker}}]}
    budget: {minAvailable: 1}
  gpustack-system/node-feature-discovery-gc:
    on: [n2]
    selector: {app.kubernetes.io/name: node-feature-discovery, role: gc}
    hashed: true
    container: {image: 'example.com/part:1'}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator}}}
  shop/web: {on: [n2], container: {image: 'example.com/shop:1'}}
  shop/agent: {on: [n1], container: {image: 'example.com/shop:1'}, kind: DaemonSet, spec: {nodeSelector: {kubernetes.io/hostname: n1}}}
cases:
  the outage of the collector stays a note:
    {ask: [verify], verdict: safe, exit: 0}
  so it does in a drain:
    {ask: [n2, --pod-selector, role=gc], verdict: safe, outcome: finishes, exit: 0}
  another pod with the image shows that it runs there:
    {ask: [n2, --pod-selector, app=web], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], absent: [replacement-not-running]}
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
