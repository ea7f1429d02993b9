# db-2 has a finalizer whose controller is unknown. If it stays, so does the name, and no successor is created. The rollout stopped at 2 of 3.
# Seen on a real 1.34.3 control plane.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/db:
    on: [n2, n1, n3]
    kind: StatefulSet
    hashed: true
    defaulted: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}}}
    object:
      metadata:
        annotations:
          kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"db","namespace":"finalizer"},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"db"}},"serviceName":"db","template":{"metadata":{"labels":{"app":"db"}},"spec":{"containers":[{"image":"registry.example/app:1","name":"app","readinessProbe":{"tcpSocket":{"port":8000}},"resources":{"requests":{"cpu":"100m"}}}]}}}}

    '
        managedFields:
          - manager: kubectl-client-side-apply
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T15:28:16Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:podManagementPolicy': {}
                'f:replicas': {}
                'f:selector': {}
                'f:serviceName': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"app"}':
                        'f:image': {}
                        'f:name': {}
                        'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
                'f:updateStrategy': {'f:rollingUpdate': {'f:partition': {}}, 'f:type': {}}
      spec: {serviceName: db}
    each:
      - status:
          conditions:
            - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T15:28:20Z'}
            - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:28:17Z'}
      - status:
          conditions:
            - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T15:28:24Z'}
            - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:28:20Z'}
      - metadata: {finalizers: [example.com/hold]}
        status:
          conditions:
            - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T15:28:29Z'}
            - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:28:24Z'}
cases:
  an unknown finalizer may stall the rollout of a StatefulSet:
    ask: [rollout-preflight, -n, app, --with, kubectl rollout restart statefulset/db]
    verdict: at-risk
    exit: 1
    findings: [{rollout-stalls: at-risk}]
    shows: [finalizer]
