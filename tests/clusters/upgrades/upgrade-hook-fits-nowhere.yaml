# The pre-upgrade Job fits on no node, so Helm times out and changes nothing. At least the answer must say that it skipped a hook. Seen with Argo CD's chart.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: the upgrade failed: pre-upgrade hooks failed: resource Job/shop/migrate not ready. status: InProgress, message: Job in progress context deadline exceeded
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/web:
    on: [n2, n1]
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
            time: '2026-12-26T16:02:22Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
    each: [{metadata: {labels: {topology.kubernetes.io/zone: b}}}, {metadata: {labels: {topology.kubernetes.io/zone: a}}}]
cases:
  hook fits nowhere:
    ask: [rollout-preflight, --with, tests/clusters/with/hook-fits-nowhere.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
    shows: [hook]
