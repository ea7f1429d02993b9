# The upgrade already has `strategyType: Recreate`, so that value cannot be its fix.
nodes: [n1, n2]
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator}}}
  gpustack-system/csi-nfs-controller:
    on: [n1, n2]
    selector: {app: csi-nfs-controller}
    hashed: true
    defaulted: true
    container: {name: nfs, image: 'nfs:1'}
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm, app.kubernetes.io/instance: gpustack-operator, app.kubernetes.io/name: csi-driver-nfs}
        annotations: {meta.helm.sh/release-name: gpustack-operator, meta.helm.sh/release-namespace: gpustack-system}
        managedFields:
          - {manager: helm, operation: Apply, apiVersion: apps/v1, time: '2026-03-01T10:00:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:spec': {'f:containers': {}}}, 'f:strategy': {'f:type': {}}}}}
      spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 25%, maxSurge: 25%}}}
cases:
  the fix is the patch:
    ask: [rollout-preflight, --with, tests/clusters/with/nfs-controller-with-recreate.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
    shows: [kubectl patch deployment csi-nfs-controller]
    hides: [strategyType]
