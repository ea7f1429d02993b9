# The release no longer has login, so Helm deletes it. The input names the release, and so does the annotation meta.helm.sh/release-name of login. Seen with dex.enabled=false in Argo CD.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: deployment/login deleted, Ready 1, lowest 0, then 0, 1 old pods gone; deployment/web unchanged, Ready 2, lowest 2, then 2, 0 old pods gone
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/login:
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
            time: '2026-12-26T16:01:30Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
    pod: {metadata: {labels: {topology.kubernetes.io/zone: b}}}
  shop/web:
    on: [n1, n2]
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
            time: '2026-12-26T16:01:30Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
    each: [{metadata: {labels: {topology.kubernetes.io/zone: a}}}, {metadata: {labels: {topology.kubernetes.io/zone: b}}}]
cases:
  chart drops a deployment:
    ask: [rollout-preflight, --with, tests/clusters/with/chart-drops-a-deployment.yaml]
    verdict: at-risk
    exit: 1
    findings: [{change-deletes: at-risk}]
    shows: [login]
