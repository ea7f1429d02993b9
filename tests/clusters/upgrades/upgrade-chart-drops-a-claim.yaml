# The release no longer has the claim, so Helm deletes it. With reclaim policy Delete, the data goes too. Seen with Ollama's chart.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: deployment/web rolled, Ready 2, lowest 2, then 2, 2 old pods gone; claims left: none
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
    spec: {volumes: [{name: d, persistentVolumeClaim: {claimName: uploads}}]}
    startup: 0
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T16:01:42Z'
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
  chart drops a claim:
    ask: [rollout-preflight, --with, tests/clusters/with/chart-drops-a-claim.yaml]
    verdict: unsafe
    exit: 1
    findings: [{change-deletes: unsafe}]
    shows: [uploads]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: uploads
  namespace: shop
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations:
    meta.helm.sh/release-name: shop
    meta.helm.sh/release-namespace: shop
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
    volume.beta.kubernetes.io/storage-provisioner: disk.lab
    volume.kubernetes.io/selected-node: n2
    volume.kubernetes.io/storage-provisioner: disk.lab
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, volumeName: shop-uploads, storageClassName: disk}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Gi}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: shop-uploads, annotations: {pv.kubernetes.io/provisioned-by: disk.lab}}
spec:
  capacity: {storage: 10Gi}
  csi: {driver: disk.lab, volumeHandle: uploads}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shop, name: uploads, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: disk
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [b]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-26T16:01:42Z'}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
provisioner: disk.lab
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
