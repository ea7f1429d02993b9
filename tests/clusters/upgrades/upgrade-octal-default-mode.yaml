# nothing changes. Helm and kubectl read 0755 as an octal number, 493. Seen with Bitnami's redis chart.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: statefulset/cache unchanged, Ready 1, lowest 1, then 1, 0 old pods gone
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/cache:
    on: [n2]
    kind: StatefulSet
    hashed: true
    defaulted: true
    container: {name: c, image: 'app:1'}
    spec: {volumes: [{name: s, configMap: {name: scripts, defaultMode: 493}}]}
    startup: 0
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T16:01:29Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:serviceName': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}
                    'f:volumes': {'k:{"name":"s"}': {'f:configMap': {'f:defaultMode': {}, 'f:name': {}}, 'f:name': {}}}
      spec: {serviceName: cache}
    pod: {metadata: {labels: {topology.kubernetes.io/zone: b}}}
cases:
  octal default mode:
    ask: [rollout-preflight, --with, tests/clusters/with/octal-default-mode.yaml]
    verdict: safe
    exit: 0
    absent: [single-replica]
    shows: [No workload restarts]
