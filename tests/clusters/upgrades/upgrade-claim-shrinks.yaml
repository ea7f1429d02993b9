# A bound claim cannot shrink. Seen with Grafana's chart.
# Run with Helm 4.2.0 on Kubernetes 1.36.3: the upgrade failed: server-side apply failed for object shop/data /v1,
# Kind=PersistentVolumeClaim: PersistentVolumeClaim "data" is invalid: spec.resources.requests.storage: Forbidden: field can not be less
# than status.capacity
nodes: [n1, n2]
allNodes: {labels: {beta.kubernetes.io/arch: amd64}, allocatable: {cpu: '4', memory: 8Gi}}
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '1'}}
  n2: {labels: {topology.kubernetes.io/zone: b}}
run:
  shop/web:
    on: [n1]
    hashed: true
    defaulted: true
    container: {name: c, image: 'app:1'}
    spec: {volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]}
    startup: 0
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop}
        managedFields:
          - manager: helm
            operation: Apply
            apiVersion: apps/v1
            time: '2026-12-26T16:02:03Z'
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
    pod: {metadata: {labels: {topology.kubernetes.io/zone: a}}}
cases:
  claim shrinks:
    ask: [rollout-preflight, --with, tests/clusters/with/claim-shrinks.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data
  namespace: shop
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations:
    meta.helm.sh/release-name: shop
    meta.helm.sh/release-namespace: shop
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
    volume.beta.kubernetes.io/storage-provisioner: disk.lab
    volume.kubernetes.io/selected-node: n1
    volume.kubernetes.io/storage-provisioner: disk.lab
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}, volumeName: shop-data, storageClassName: disk}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 10Gi}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: shop-data, annotations: {pv.kubernetes.io/provisioned-by: disk.lab}}
spec:
  capacity: {storage: 10Gi}
  csi: {driver: disk.lab, volumeHandle: data}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: shop, name: data, apiVersion: v1}
  persistentVolumeReclaimPolicy: Delete
  storageClassName: disk
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-26T16:02:03Z'}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
provisioner: disk.lab
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
