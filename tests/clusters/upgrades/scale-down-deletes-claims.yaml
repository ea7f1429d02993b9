# With whenScaled: Delete, a scale-down deletes the claims of the removed pods.
nodes: [n1, n2, n3]
run:
  app/db:
    on: [n1, n2, n3]
    kind: StatefulSet
    requests: {cpu: 100m}
    container:
      name: app
      image: registry.example/app:1
      ports: [{containerPort: 8000}]
      readinessProbe: {httpGet: {path: /health, port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 5}}}
    each:
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]}}
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-1}}]}}
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-2}}]}}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: app}, labels: {app.kubernetes.io/managed-by: Helm}}
      spec:
        serviceName: db
        persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Retain}
        volumeClaimTemplates:
          - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: fast, resources: {requests: {storage: 10Gi}}}}
cases:
  the answer names the claim:
    ask: [rollout-preflight, --with, tests/clusters/with/scale-down-deletes-claims.yaml]
    verdict: unsafe
    exit: 1
    findings: [{change-deletes: unsafe}]
    shows: [data-db-2]
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: disk.example.com, volumeBindingMode: Immediate}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-db-0, namespace: app}
spec: {accessModes: [ReadWriteOnce], storageClassName: fast, volumeName: pv-data-db-0, resources: {requests: {storage: 10Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-data-db-0}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  storageClassName: fast
  persistentVolumeReclaimPolicy: Delete
  claimRef: {namespace: app, name: data-db-0}
  csi: {driver: disk.example.com, volumeHandle: pv-data-db-0}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-db-1, namespace: app}
spec: {accessModes: [ReadWriteOnce], storageClassName: fast, volumeName: pv-data-db-1, resources: {requests: {storage: 10Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-data-db-1}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  storageClassName: fast
  persistentVolumeReclaimPolicy: Delete
  claimRef: {namespace: app, name: data-db-1}
  csi: {driver: disk.example.com, volumeHandle: pv-data-db-1}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-db-2, namespace: app}
spec: {accessModes: [ReadWriteOnce], storageClassName: fast, volumeName: pv-data-db-2, resources: {requests: {storage: 10Gi}}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-data-db-2}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  storageClassName: fast
  persistentVolumeReclaimPolicy: Delete
  claimRef: {namespace: app, name: data-db-2}
  csi: {driver: disk.example.com, volumeHandle: pv-data-db-2}
status: {phase: Bound}
