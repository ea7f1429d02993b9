# Helm 3 overwrites the replicas without a conflict.
# Run with Helm 3.19.0 on Kubernetes 1.36.3: deployment/web rolled, Ready 3, lowest 2, then 2, 3 old pods gone
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/web:
    on: [n1, n2, n1]
    hashed: true
    defaulted: true
    container: {name: c, image: 'app:1'}
    startup: 0
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
        managedFields:
          - manager: kubectl
            operation: Update
            apiVersion: apps/v1
            fieldsType: FieldsV1
            fieldsV1: {'f:spec': {'f:replicas': {}}}
            subresource: scale
          - manager: helm
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T16:03:41Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:selector': {}
                'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}, 'f:resources': {}}}}
    each:
      - {metadata: {labels: {topology.kubernetes.io/zone: a}}}
      - {metadata: {labels: {topology.kubernetes.io/zone: b}}}
      - {metadata: {labels: {topology.kubernetes.io/zone: a}}}
cases:
  Helm 3 after kubectl scale:
    ask: [rollout-preflight, --with, tests/clusters/with/guard-helm3-after-kubectl-scale.yaml]
    verdict: safe
    exit: 0
    absent: [rollout-rejected]
