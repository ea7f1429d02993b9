# n3 is empty, but the disk is in zone a, whose other node is full. A new node helps only in zone a.
# seen with Bitnami's redis chart on a real control plane. This small file was not run there.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}}
  n2: {labels: {topology.kubernetes.io/zone: a}}
  n3: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/cache:
    on: [n1]
    kind: StatefulSet
    requests: {cpu: 500m}
    container: {name: c, image: 'app:1'}
    spec: {volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]}
    object: {spec: {serviceName: cache}}
  shop/filler:
    on: [n2]
    kind: StatefulSet
    requests: {cpu: 3800m}
    container: {name: c, image: 'app:1'}
    object: {spec: {serviceName: filler}}
cases:
  failure blames cpu for a zonal disk:
    ask: [node-failure, n1]
    verdict: unsafe
    exit: 1
    findings: [{failure-stays-down: unsafe}]
    shows: [zone]
    hides: [no other node has enough free cpu]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-data}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: ''
  claimRef: {namespace: shop, name: data}
  csi: {driver: disk.example, volumeHandle: data}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: shop, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: '', volumeName: pv-data, resources: {requests: {storage: 1Gi}}}
status: {phase: Bound}
