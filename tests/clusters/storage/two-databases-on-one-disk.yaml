# One replica, RollingUpdate, and a ReadWriteOnce volume that binds it to n1. The new pod starts beside the old one and opens the same
# files. A program that locks them never becomes Ready, and PostgreSQL corrupts them. Use Recreate.
# https://github.com/stategraph/stategraph/issues/526 https://github.com/kunobi-ninja/kache/pull/767
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  app/db:
    on: [n1]
    selector: {app.kubernetes.io/name: db}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: postgres
      image: 'postgres:17.5'
      ports: [{name: main, containerPort: 5432}]
      readinessProbe: {tcpSocket: {port: 5432}}
      volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
    spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: db-data}}]}
    startup: 10
    object:
      metadata:
        labels: {app.kubernetes.io/name: db, app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
    service: {ports: [{name: main, port: 5432, targetPort: 5432}]}
cases:
  a surge pod writes to the ReadWriteOnce volume of the old one:
    ask: [rollout-preflight, deployment/db, -n, app]
    verdict: at-risk
    exit: 1
    findings: [{rollout-shares-volume: at-risk}]
    shows: [Recreate]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local-path}
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: false
reclaimPolicy: Delete
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: app-db-data, annotations: {pv.kubernetes.io/provisioned-by: rancher.io/local-path}}
spec:
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: local-path
  claimRef: {kind: PersistentVolumeClaim, namespace: app, name: db-data}
  local: {path: /var/lib/storage/app-db-data}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]}]}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: db-data
  namespace: app
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {pv.kubernetes.io/bind-completed: 'yes', meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, volumeName: app-db-data, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 8Gi}}
