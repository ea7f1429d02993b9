# Helm 4 applies on the server. kubectl scale owns spec.replicas (3), and the chart sets 2. The upgrade fails with a conflict, and no pod is replaced.
# https://github.com/k3s-io/helm-controller/issues/343. Seen on a real 1.34.3 control plane with Helm 4.2, whose --dry-run=server passed.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/web:
    on: [n3, n1, n2]
    hashed: true
    defaulted: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}}}
    startup: 5
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T15:27:01Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"app"}':
                        'f:image': {}
                        'f:name': {}
                        'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
          - manager: kubectl
            operation: Update
            apiVersion: apps/v1
            fieldsType: FieldsV1
            fieldsV1: {'f:spec': {'f:replicas': {}}}
            subresource: scale
cases:
  Helm 4 conflict after scale:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/helm4-conflict-after-scale.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
    shows: [conflict]
