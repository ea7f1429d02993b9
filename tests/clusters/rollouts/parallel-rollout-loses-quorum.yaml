# etcd-0 is not Ready. With Parallel the controller still deletes etcd-2 first. The Ready pods went 2, 1, 2, 3. A drain that does the same is quorum-lost.
# pkg/controller/statefulset/stateful_set_control.go, up to 1.36. Seen on a real 1.34.3 control plane.
nodes: [n1, n2, n3]
allNodes:
  allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}
  object: {status: {nodeInfo: {kubeletVersion: v1.34.3}}}
run:
  app/etcd:
    on: [n1, n3, n2]
    kind: StatefulSet
    hashed: true
    defaulted: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}}
    object:
      metadata:
        annotations:
          kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"annotations":{},"name":"etcd","namespace":"parallel"},"spec":{"podManagementPolicy":"Parallel","replicas":3,"selector":{"matchLabels":{"app":"etcd"}},"serviceName":"etcd","template":{"metadata":{"labels":{"app":"etcd"}},"spec":{"containers":[{"image":"registry.example/app:1","name":"app","readinessProbe":{"failureThreshold":3,"periodSeconds":5,"tcpSocket":{"port":8000}},"resources":{"requests":{"cpu":"100m"}}}]}}}}

    '
        managedFields:
          - manager: kubectl-client-side-apply
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T15:35:15Z'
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
      spec: {serviceName: etcd, podManagementPolicy: Parallel}
    each:
      - status:
          conditions:
            - {type: Ready, status: 'False', lastTransitionTime: '2026-12-26T15:35:19Z'}
            - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:35:15Z'}
      - status:
          conditions:
            - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T15:35:19Z'}
            - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:35:15Z'}
      - status:
          conditions:
            - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T15:35:19Z'}
            - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:35:15Z'}
cases:
  a Parallel StatefulSet with an unready pod loses its quorum:
    ask: [rollout-preflight, -n, app, --with, kubectl rollout restart statefulset/etcd]
    verdict: at-risk
    exit: 1
    findings: [{quorum-lost: at-risk}]
