# A new version of CloudNativePG restarts every instance, unless in-place updates are on.
nodes: [n1, n2, n3]
run:
  cnpg-system/cnpg:
    on: [n3]
    selector: {app.kubernetes.io/name: cloudnative-pg}
    requests: {cpu: 100m}
    container:
      name: manager
      image: registry.example/cloudnative-pg:1.27.0
      ports: [{containerPort: 8000}]
      readinessProbe: {tcpSocket: {port: 8000}}
      args: [--leader-elect]
    startup: 20
    object:
      metadata:
        annotations: {meta.helm.sh/release-name: cnpg, meta.helm.sh/release-namespace: cnpg-system}
        labels: {app.kubernetes.io/managed-by: Helm}
  db/orders:
    on: [n1]
    kind: Pod
    owner: postgresql.cnpg.io/v1/Cluster
    selector: {cnpg.io/cluster: orders, cnpg.io/instanceName: orders-1, cnpg.io/instanceRole: primary, cnpg.io/podRole: instance}
    requests: {cpu: 100m}
    container:
      name: postgres
      image: registry.example/postgres:1
      ports: [{containerPort: 5432}]
      readinessProbe: {tcpSocket: {port: 5432}}
      volumeMounts: [{name: data, mountPath: /data}]
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: orders-1}}]
      terminationGracePeriodSeconds: 1800
      initContainers: [{name: bootstrap-controller, image: 'registry.example/cloudnative-pg:1.27.0'}]
    startup: 40
cases:
  the database goes down:
    ask: [rollout-preflight, -n, cnpg-system, --with, tests/clusters/with/operator-upgrade-restarts-its-database.yaml]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    shows: [restarts the only pod of orders]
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
metadata: {name: pv-orders-0}
spec:
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: disk
  claimRef: {namespace: db, name: orders-0}
  csi: {driver: disk.csi.example, volumeHandle: pv-orders-0}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: orders-0, namespace: db, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: disk, volumeName: pv-orders-0, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-orders-0}
spec: {attacher: disk.csi.example, nodeName: n1, source: {persistentVolumeName: pv-orders-0}}
status: {attached: true}
---
apiVersion: v1
kind: Service
metadata: {name: orders-rw, namespace: db}
spec:
  type: ClusterIP
  clusterIP: 10.96.0.15
  selector: {cnpg.io/cluster: orders, cnpg.io/instanceRole: primary}
  ports: [{port: 5432, targetPort: 5432}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-primary
  namespace: db
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: orders, controller: true, uid: ''}]
spec: {selector: {matchLabels: {cnpg.io/cluster: orders, cnpg.io/instanceRole: primary}}, minAvailable: 1}
