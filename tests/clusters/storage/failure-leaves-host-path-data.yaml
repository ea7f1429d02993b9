# The volume is a directory of n1. The replacement starts on another node without the data. drain-preflight reports local-data for the same cluster.
nodes: [n1, n2, n3]
allNodes: {allocatable: {nvidia.com/gpu: '2'}}
run:
  app/db:
    on: [n1]
    hashed: true
    requests: {cpu: 100m}
    container:
      name: app
      image: 'registry.example/app:1'
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
      volumeMounts: [{name: data, mountPath: /data}]
    spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
    startup: 20
cases:
  a node failure reports a hostPath claim, whatever the tolerated downtime:
    ask: [node-failure, n1, --max-downtime, 10m]
    verdict: at-risk
    exit: 1
    findings: [{local-data: at-risk}]
    shows: ['# note that the replacement of db']
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: app, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: standard, volumeName: pv-data, resources: {requests: {storage: 10Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-data}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  storageClassName: standard
  claimRef: {namespace: app, name: data}
  hostPath: {path: /mnt/data}
status: {phase: Bound}
