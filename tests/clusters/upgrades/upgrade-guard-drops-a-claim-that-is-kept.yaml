# Helm does not delete an object with helm.sh/resource-policy: keep.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: deployment/web rolled, Ready 2, lowest 2, then 2, 2 old pods gone; claims left: persistentvolumeclaim/archive
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/web:
    on: [n2, n2]
    hashed: true
    defaulted: true
    container: {name: c, image: 'app:1'}
    spec: {volumes: [{name: d, persistentVolumeClaim: {claimName: archive}}]}
    startup: 0
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T16:03:41Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers': {'k:{"name":"c"}': {'f:image': {}, 'f:name': {}}}
                    'f:volumes': {'k:{"name":"d"}': {'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}
    pod: {metadata: {labels: {topology.kubernetes.io/zone: b}}}
cases:
  drops a claim that is kept:
    ask: [rollout-preflight, --with, tests/clusters/with/guard-drops-a-claim-that-is-kept.yaml]
    verdict: safe
    exit: 0
    absent: [change-deletes]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: archive
  namespace: shop
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations:
    helm.sh/resource-policy: keep
    meta.helm.sh/release-name: shop
    meta.helm.sh/release-namespace: shop
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
    volume.beta.kubernetes.io/storage-provisioner: disk.lab
    volume.kubernetes.io/selected-node: n2
    volume.kubernetes.io/storage-provisioner: disk.lab
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, volumeName: shop-archive, storageClassName: disk}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Gi}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: shop-archive, annotations: {pv.kubernetes.io/provisioned-by: disk.lab}}
spec:
  capacity: {storage: 10Gi}
  csi: {driver: disk.lab, volumeHandle: archive}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shop, name: archive, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: disk
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [b]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-26T16:03:41Z'}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
provisioner: disk.lab
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
