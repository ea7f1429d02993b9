# The release turns autoscaling on, so the manifest loses replicas. The field falls to 1 before the autoscaler acts. With maxUnavailable 1 the Ready pods went 4, 1, 0, 1, 4.
# https://github.com/helm/helm/issues/12650. Seen on a real 1.34.3 control plane with Helm 3.19.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/web:
    on: [n3, n3, n2, n1]
    hashed: true
    defaulted: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}}}
    startup: 4
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
        managedFields:
          - manager: helm
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T15:27:00Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"app"}':
                        'f:image': {}
                        'f:name': {}
                        'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
      spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 1}}}
cases:
  replicas dropped by Helm:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/replicas-dropped-by-helm.yaml]
    verdict: at-risk
    exit: 1
    findings: [{replicas-lowered: at-risk}, {single-replica: at-risk}]
    hides: [keeps at least 3 of 4]
