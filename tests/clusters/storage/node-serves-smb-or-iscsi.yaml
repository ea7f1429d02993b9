# The SMB share is at the address of the failed node.
nodes: [n1, n2, n3, n4]
nodeFields: {n1: {address: 10.0.0.1}}
run:
  app/web:
    on: [n2, n3]
    container: {volumeMounts: [{name: d, mountPath: /models}]}
    spec: {volumes: [{name: d, persistentVolumeClaim: {claimName: models}}]}
    startup: 20
cases:
  the share goes down with its node:
    ask: [node-failure, n1]
    verdict: unsafe
    exit: 1
    findings: [{dependency-outage: unsafe}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: models, namespace: app}
spec: {accessModes: [ReadWriteMany], storageClassName: smb, volumeName: pv-models, resources: {requests: {storage: 10Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-models}
spec:
  accessModes: [ReadWriteMany]
  capacity: {storage: 10Gi}
  storageClassName: smb
  persistentVolumeReclaimPolicy: Delete
  claimRef: {namespace: app, name: models}
  csi: {driver: smb.csi.k8s.io, volumeHandle: models, volumeAttributes: {source: //10.0.0.1/models}}
status: {phase: Bound}
