# After delete --cascade=orphan, the new StatefulSet adopts the running pods, and replaces them if its template differs.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  db/store:
    on: [n1]
    kind: Pod
    selector: {app: store, statefulset.kubernetes.io/pod-name: store-0, controller-revision-hash: store-6b7}
    container: {image: 'app:1', volumeMounts: [{name: data, mountPath: /srv}], ports: [{containerPort: 8080}]}
    spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-store-0}}]}
    startup: 20
cases:
  the adopted pod is replaced:
    ask: [rollout-preflight, --with, tests/clusters/with/statefulset-adopts-orphaned-pods.yaml]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    absent: [rollout-stalls]
    hides: [no workload loses its last Ready pod]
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
kind: Service
metadata:
  name: store
  namespace: db
  annotations: {meta.helm.sh/release-name: db, meta.helm.sh/release-namespace: db}
  labels: {app.kubernetes.io/managed-by: Helm}
spec: {selector: {app: store}, ports: [{name: http, port: 80, targetPort: 8080}]}
