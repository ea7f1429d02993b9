# The output of a dry run does not show the old value of a Secret.
nodes: [n1, n2, n3]
run:
  shop/db:
    on: [n1]
    kind: StatefulSet
    requests: {cpu: 100m}
    container:
      name: postgres
      image: postgres:16
      ports: [{containerPort: 5432}]
      readinessProbe: {tcpSocket: {port: 5432}}
      lifecycle: {preStop: {sleep: {seconds: 10}}}
      env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: db-login, key: password}}}]
      volumeMounts: [{name: data, mountPath: /data}]
    pod: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]}}
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}, labels: {app.kubernetes.io/managed-by: Helm}}
      spec:
        serviceName: db
        volumeClaimTemplates:
          - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 8Gi}}}}
  shop/web:
    on: [n2, n3]
    requests: {cpu: 100m}
    container:
      name: web
      image: registry.example/web:1
      ports: [{containerPort: 8000}]
      readinessProbe: {tcpSocket: {port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 10}}}
      env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db-login, key: password}}}]
    startup: 20
    object:
      metadata: {annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}, labels: {app.kubernetes.io/managed-by: Helm}}
cases:
  the answer names the Secret and its readers:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/chart-generates-a-new-password.yaml]
    verdict: safe
    exit: 0
    shows: ['Secret db-login (read by web, db)']
    hides: [no pod is affected]
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: disk.csi.example, volumeBindingMode: WaitForFirstConsumer}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: disk.csi.example}, spec: {attachRequired: true}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n1}, spec: {drivers: [{name: disk.csi.example, nodeID: n1}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n2}, spec: {drivers: [{name: disk.csi.example, nodeID: n2}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n3}, spec: {drivers: [{name: disk.csi.example, nodeID: n3}]}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pv-data-db-0}
spec:
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: disk
  claimRef: {namespace: shop, name: data-db-0}
  csi: {driver: disk.csi.example, volumeHandle: pv-data-db-0}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-db-0, namespace: shop, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: disk, volumeName: pv-data-db-0, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-data-db-0}
spec: {attacher: disk.csi.example, nodeName: n1, source: {persistentVolumeName: pv-data-db-0}}
status: {attached: true}
---
apiVersion: v1
kind: Service
metadata:
  name: db
  namespace: shop
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
spec: {type: ClusterIP, clusterIP: 10.96.0.15, selector: {app: db}, ports: [{port: 5432, targetPort: 5432}]}
---
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: shop
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
spec: {type: ClusterIP, clusterIP: 10.96.0.18, selector: {app: web}, ports: [{port: 8000, targetPort: 8000}]}
