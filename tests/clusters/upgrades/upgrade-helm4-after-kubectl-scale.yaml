# Helm 4 applies on the server (manager helm, operation Apply). kubectl scale owns spec.replicas with another value, so the upgrade fails without --force-conflicts. Seen with metrics-server.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: the upgrade failed: conflict occurred while applying object shop/web apps/v1,
# Kind=Deployment: Apply failed with 1 conflict: conflict with "kubectl" with subresource "scale" using apps/v1: .spec.replicas
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/web:
    on: [n1, n2, n2]
    hashed: true
    defaulted: true
    container: {name: c, image: 'app:1'}
    startup: 0
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T16:01:55Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
          - manager: kubectl
            operation: Update
            apiVersion: apps/v1
            fieldsType: FieldsV1
            fieldsV1: {'f:spec': {'f:replicas': {}}}
            subresource: scale
    each:
      - {metadata: {labels: {topology.kubernetes.io/zone: a}}}
      - {metadata: {labels: {topology.kubernetes.io/zone: b}}}
      - {metadata: {labels: {topology.kubernetes.io/zone: b}}}
cases:
  Helm 4 after kubectl scale:
    ask: [rollout-preflight, --with, tests/clusters/with/helm4-after-kubectl-scale.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
    shows: [conflict]
