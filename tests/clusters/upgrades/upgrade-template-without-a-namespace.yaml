# helm template -n does not write the namespace, and the plugin got no -n. web exists in another namespace and goes down. The answer
# must not be safe for a new web in default without saying so. Seen with KubeRay's chart 1.3.0.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: deployment/web rolled, Ready 1, lowest 0, then 1, 1 old pods gone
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
            time: '2026-12-26T16:02:41Z'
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
cases:
  template without a namespace:
    ask: [rollout-preflight, --with, tests/clusters/with/template-without-a-namespace.yaml]
    verdict: unknown
    exit: 3
    findings: [{not-assessed: unknown}]
    shows: [namespace]
