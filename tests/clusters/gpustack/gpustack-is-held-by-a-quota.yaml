# The upgrade has scaled two components, and the quota rejects their new pods.
nodes: [n1, n2, n3]
allNodes: {labels: {kubernetes.io/os: linux}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1]
    selector: &worker {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    hashed: true
    container: {image: 'example.com/worker:1', readinessProbe: {tcpSocket: {port: 9443}}, resources: {limits: {memory: 8Gi}, requests: {memory: 1Gi}}}
    service: {ports: [{port: 443, targetPort: 9443}]}
    object:
      metadata: {labels: {app.kubernetes.io/instance: gpustack-operator, helm.sh/chart: gpustack-operator-0.9.2}}
      spec: {strategy: {type: Recreate}, replicas: 3}
    spec: {topologySpreadConstraints: [{maxSkew: 1, minDomains: 3, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: *worker}}]}
    budget: {minAvailable: 2}
  gpustack-system/kueue-controller-manager:
    on: [n1]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    hashed: true
    container: {resources: {limits: {memory: 1Gi}}}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator}}, spec: {replicas: 3}}
cases:
  the quota is one risk:
    ask: [verify, --accept, lease-missing]
    verdict: unsafe
    exit: 1
    findings: [replicas-not-ready]
    shows: [raise quota team to limits.memory=28Gi]
    document: {/findings/0/code: webhook-unserved, /findings/0/remedy/text: 'raise quota team to limits.memory=28Gi, or free some of it'}
    hides: [if they support that, '[rollout-stalls]', '[webhook-single-endpoint]', '[webhook-unserved]']
  the report still warns:
    {ask: [values, generate], exit: 0, shows: ['raise quota team to limits.memory=28Gi']}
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
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team, namespace: gpustack-system}
spec: {hard: {limits.memory: 9Gi}}
status: {hard: {limits.memory: 9Gi}, used: {limits.memory: 9Gi}}
