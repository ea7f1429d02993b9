# The template was changed earlier behind partition 1. Lowering the partition replaces the only pod. The Ready pods went 1, 0, 1.
# pkg/controller/statefulset/stateful_set_control.go. Seen on a real 1.34.3 control plane.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/db:
    on: [n2]
    kind: StatefulSet
    defaulted: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:2', readinessProbe: {tcpSocket: {port: 8000}}}
    startup: 3
    object:
      metadata:
        annotations:
          kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"db","namespace":"partition"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"db"}},"serviceName":"db","template":{"metadata":{"labels":{"app":"db"}},"spec":{"containers":[{"image":"registry.example/app:1","name":"app","readinessProbe":{"tcpSocket":{"port":8000}},"resources":{"requests":{"cpu":"100m"}}}]}},"updateStrategy":{"rollingUpdate":{"partition":1}}}}

    '
        managedFields:
          - manager: kubectl-client-side-apply
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T15:27:39Z'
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
                        'f:name': {}
                        'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
                'f:updateStrategy': {'f:rollingUpdate': {'f:partition': {}}, 'f:type': {}}
          - manager: kubectl-set
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T15:27:51Z'
            fieldsType: FieldsV1
            fieldsV1: {'f:spec': {'f:template': {'f:spec': {'f:containers': {'k:{"name":"app"}': {'f:image': {}}}}}}}
      spec: {serviceName: db, updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}}
      status: {currentRevision: db-8494dbb4c8, updateRevision: db-594f767df5}
    pod:
      metadata: {labels: {controller-revision-hash: db-8494dbb4c8}}
      spec:
        containers:
          - {name: app, image: 'registry.example/app:1', resources: {requests: {cpu: 100m}}, readinessProbe: {tcpSocket: {port: 8000}}}
cases:
  a lower partition resumes the rollout:
    ask: [rollout-preflight, -n, app, --with, 'kubectl patch statefulset db -p ''{"spec":{"updateStrategy":{"rollingUpdate":{"partition":0}}}}''']
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [No workload restarts]
