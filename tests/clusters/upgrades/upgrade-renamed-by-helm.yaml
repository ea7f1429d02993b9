# The release has a new name for its Deployment. Helm deletes the old one without waiting for the new pods. The Ready pods went 2, 0, 2.
# helm/helm pkg/kube/client.go (update). Seen on a real 1.34.3 control plane with Helm 4.2.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/web:
    on: [n3, n2]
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
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T15:27:49Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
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
cases:
  renamed by Helm:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/renamed-by-helm.yaml]
    verdict: at-risk
    exit: 1
    findings: [{change-deletes: at-risk}]
    hides: [no workload loses its last Ready pod]
