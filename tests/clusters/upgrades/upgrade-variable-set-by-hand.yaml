# Helm keeps a variable that kubectl set env added, so nothing restarts. managedFields shows the edit. Seen with KEDA's chart.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: deployment/web unchanged, Ready 1, lowest 1, then 1, 0 old pods gone
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/web:
    on: [n2]
    hashed: true
    defaulted: true
    container: {name: c, image: 'app:1', env: [{name: DEBUG, value: '1'}]}
    startup: 0
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T16:02:26Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:strategy': {'f:type': {}}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
          - manager: kubectl-set
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T16:02:32Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:template':
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:env': {'k:{"name":"DEBUG"}': {'f:name': {}, 'f:value': {}}}}}}
      spec: {strategy: {type: Recreate}}
    pod: {metadata: {labels: {topology.kubernetes.io/zone: b}}}
cases:
  variable set by hand:
    ask: [rollout-preflight, --with, tests/clusters/with/variable-set-by-hand.yaml]
    verdict: safe
    exit: 0
    absent: [single-replica]
    hides: [web has no Ready pod]
