# The manifest is the installed one. Helm and kubectl read defaultMode 0755 as octal, which is the stored 493. No pod is replaced.
# Seen on a real 1.34.3 control plane with Helm 4.2.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/web:
    on: [n3]
    hashed: true
    defaulted: true
    requests: {cpu: 100m}
    container:
      name: app
      image: 'registry.example/app:1'
      volumeMounts: [{name: s, mountPath: /s}]
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
    spec: {volumes: [{name: s, configMap: {name: s, defaultMode: 493}}]}
    startup: 7
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T15:29:26Z'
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
                        'f:volumeMounts': {'k:{"mountPath":"/s"}': {'f:mountPath': {}, 'f:name': {}}}
                    'f:volumes': {'k:{"name":"s"}': {'f:configMap': {'f:defaultMode': {}, 'f:name': {}}, 'f:name': {}}}
      spec: {strategy: {type: Recreate}}
cases:
  unchanged octal mode:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/unchanged-octal-mode.yaml]
    verdict: safe
    exit: 0
    absent: [single-replica]
