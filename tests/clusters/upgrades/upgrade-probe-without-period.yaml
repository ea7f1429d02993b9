# nothing changes. The API server filled in periodSeconds 10 and failureThreshold 3, which the manifest omits. Seen with the charts of Prometheus, Grafana, Harbor and GPUStack.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: deployment/web unchanged, Ready 1, lowest 1, then 1, 0 old pods gone
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/web:
    on: [n1]
    hashed: true
    defaulted: true
    container: {name: c, image: 'app:1', readinessProbe: {httpGet: {path: /healthz, port: 80, scheme: HTTP}}}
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
                'f:strategy': {'f:type': {}}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"c"}': {'f:image': {}, 'f:name': {}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}}}
      spec: {strategy: {type: Recreate}}
    pod: {metadata: {labels: {topology.kubernetes.io/zone: a}}}
cases:
  probe without period:
    ask: [rollout-preflight, --with, tests/clusters/with/probe-without-period.yaml]
    verdict: safe
    exit: 0
    absent: [single-replica]
    shows: [No workload restarts]
