# In-tree iSCSI and FC volumes are attached by the controller, like CSI ones. The Terminating pod keeps this one attached.
# cmd/kube-controller-manager/app/plugins.go, pkg/volume/iscsi/attacher.go (CanAttach)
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
  an in-tree iSCSI volume stays attached to the failed node:
    ask: [node-failure, n1, --max-downtime, 10m]
    verdict: unsafe
    exit: 1
    findings: [{failure-stays-down: unsafe}]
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
  iscsi: {targetPortal: 'san.example:3260', iqn: 'iqn.2026-01.example:data', lun: 0}
status: {phase: Bound}
