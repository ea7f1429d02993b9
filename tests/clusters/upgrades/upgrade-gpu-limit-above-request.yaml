# The request of a GPU must equal its limit. The server rejects request 1 with limit 2.
# pkg/apis/core/validation/validation.go (validateResourceRequirements). Seen on a real 1.34.3 control plane.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/llm:
    on: [n1]
    hashed: true
    defaulted: true
    requests: {nvidia.com/gpu: '1'}
    container:
      name: app
      image: 'registry.example/app:1'
      resources: {limits: {nvidia.com/gpu: '1'}}
      readinessProbe: {tcpSocket: {port: 8000}}
    spec: {nodeSelector: {kubernetes.io/hostname: n1}}
    startup: 4
    object:
      metadata:
        annotations:
          kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"llm","namespace":"app"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"llm"}},"template":{"metadata":{"labels":{"app":"llm"}},"spec":{"containers":[{"image":"registry.example/app:1","name":"app","readinessProbe":{"tcpSocket":{"port":8000}},"resources":{"limits":{"nvidia.com/gpu":1},"requests":{"nvidia.com/gpu":1}}}],"nodeSelector":{"kubernetes.io/hostname":"n1"}}}}}

    '
        managedFields:
          - manager: kubectl-client-side-apply
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T15:27:50Z'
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
                        'f:resources': {'f:limits': {'f:nvidia.com/gpu': {}}, 'f:requests': {'f:nvidia.com/gpu': {}}}
                    'f:nodeSelector': {}
cases:
  gpu limit above request:
    ask: [rollout-preflight, -n, app, --with, kubectl set resources deploy/llm --limits=nvidia.com/gpu=2]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
