# Both go down. The first line must name the longer outage, which the table lists first, or count both. Seen with Prometheus's chart.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: deployment/gateway rolled, Ready 1, lowest 0, then 1, 1 old pods gone; deployment/server rolled, Ready 1, lowest 0, then 1, 1 old pods gone
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/gateway:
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
            time: '2026-12-26T16:02:33Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:strategy': {'f:type': {}}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
      spec: {strategy: {type: Recreate}}
    pod: {metadata: {labels: {topology.kubernetes.io/zone: b}}}
  shop/server:
    on: [n1]
    hashed: true
    defaulted: true
    container: {name: c, image: 'app:1'}
    spec: {terminationGracePeriodSeconds: 300}
    startup: 0
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T16:02:33Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:strategy': {'f:type': {}}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec': {'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}}
      spec: {strategy: {type: Recreate}}
    pod: {metadata: {labels: {topology.kubernetes.io/zone: a}}}
cases:
  the first line names the longest outage:
    ask: [rollout-preflight, --with, tests/clusters/with/two-rollout-outages.yaml]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [but gateway has no Ready pod for]
