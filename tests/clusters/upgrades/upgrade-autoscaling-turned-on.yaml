# Helm set replicas and the new manifest omits it, so it becomes 1 until the new autoscaler acts. Seen with Traefik's chart.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: deployment/web scaled, Ready 3, lowest 1, then 1, 2 old pods gone
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/web:
    on: [n2, n1, n2]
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
            time: '2026-12-26T16:02:14Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
    each:
      - {metadata: {labels: {topology.kubernetes.io/zone: b}}}
      - {metadata: {labels: {topology.kubernetes.io/zone: a}}}
      - {metadata: {labels: {topology.kubernetes.io/zone: b}}}
cases:
  autoscaling turned on:
    ask: [rollout-preflight, --with, tests/clusters/with/autoscaling-turned-on.yaml]
    verdict: at-risk
    exit: 1
    findings: [{replicas-lowered: at-risk}]
    shows: [1 of 3]
