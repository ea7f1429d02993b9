# server-side apply keeps the defaulted rollingUpdate, which no manager owns, and Recreate forbids it. Seen with cert-manager and Grafana.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: the upgrade failed: server-side apply failed for object shop/web apps/v1, Kind=Deployment:
# Deployment.apps "web" is invalid: spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is 'Recreate'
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
            time: '2026-12-26T16:02:02Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
      spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 25%, maxSurge: 25%}}}
    pod: {metadata: {labels: {topology.kubernetes.io/zone: b}}}
cases:
  Helm 4 switch to recreate:
    ask: [rollout-preflight, --with, tests/clusters/with/helm4-switch-to-recreate.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
    shows: [rollingUpdate, kubectl patch deployment web -n shop]
