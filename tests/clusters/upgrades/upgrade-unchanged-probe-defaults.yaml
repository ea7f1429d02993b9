# The manifest is the installed one. Its probe omits periodSeconds and failureThreshold, which the server fills in with 10 and 3. No pod is replaced.
# pkg/apis/core/v1/defaults.go (SetDefaults_Probe). Seen on a real 1.34.3 control plane with Helm 4.2.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/web:
    on: [n2]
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
            time: '2026-12-26T15:29:23Z'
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
                      'k:{"name":"app"}':
                        'f:image': {}
                        'f:name': {}
                        'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
      spec: {strategy: {type: Recreate}}
cases:
  unchanged probe defaults:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/unchanged-probe-defaults.yaml]
    verdict: safe
    exit: 0
    absent: [single-replica]
