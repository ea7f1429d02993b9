# Claims are named after their StatefulSet, so its successor starts without the data.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  db/store:
    on: [n1, n2, n3]
    kind: StatefulSet
    container: {image: 'app:1', volumeMounts: [{name: data, mountPath: /srv}]}
    each:
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-store-0}}]}}
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-store-1}}]}}
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-store-2}}]}}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: db, meta.helm.sh/release-namespace: db}, labels: {app.kubernetes.io/managed-by: Helm}}
      spec:
        volumeClaimTemplates:
          - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 10Gi}}}}
        serviceName: store
cases:
  the answer says that the data stays behind:
    ask: [rollout-preflight, --with, tests/clusters/with/renamed-statefulset-gets-empty-claims.yaml]
    verdict: at-risk
    exit: 1
    findings: [{change-deletes: at-risk}]
    shows: [starts on empty claims, data-store-0]
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-store-0, namespace: db}
spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 10Gi}}, volumeName: pv-data-store-0}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-data-store-0}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  storageClassName: disk
  persistentVolumeReclaimPolicy: Delete
  csi: {driver: ebs.csi.aws.com, volumeHandle: data-store-0}
  claimRef: {namespace: db, name: data-store-0}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-store-1, namespace: db}
spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 10Gi}}, volumeName: pv-data-store-1}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-data-store-1}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  storageClassName: disk
  persistentVolumeReclaimPolicy: Delete
  csi: {driver: ebs.csi.aws.com, volumeHandle: data-store-1}
  claimRef: {namespace: db, name: data-store-1}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-store-2, namespace: db}
spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 10Gi}}, volumeName: pv-data-store-2}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-data-store-2}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  storageClassName: disk
  persistentVolumeReclaimPolicy: Delete
  csi: {driver: ebs.csi.aws.com, volumeHandle: data-store-2}
  claimRef: {namespace: db, name: data-store-2}
status: {phase: Bound}
