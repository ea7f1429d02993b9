# The class of the claim does not allow expansion. The upgrade fails.
# plugin/pkg/admission/storage/persistentvolume/resize. Seen on a real 1.34.3 control plane.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/web:
    on: [n1, n3]
    hashed: true
    defaulted: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}}}
    startup: 4
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
        managedFields:
          - manager: helm
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T15:28:17Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:replicas': {}
                'f:selector': {}
                'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"app"}':
                        'f:image': {}
                        'f:name': {}
                        'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
cases:
  claim grows without expansion:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/claim-grows-without-expansion.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
provisioner: csi.example
parameters: {server: a}
reclaimPolicy: Delete
volumeBindingMode: Immediate
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: cache
  namespace: app
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations:
    meta.helm.sh/release-name: app
    meta.helm.sh/release-namespace: app
    pv.kubernetes.io/bind-completed: 'yes'
    pv.kubernetes.io/bound-by-controller: 'yes'
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: app-cache, storageClassName: standard}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: app-cache, finalizers: [kubernetes.io/pv-protection]}
spec:
  capacity: {storage: 1Gi}
  nfs: {server: nfs.invalid, path: /cache}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: app, name: cache, apiVersion: v1}
  persistentVolumeReclaimPolicy: Retain
  storageClassName: standard
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-26T15:28:17Z'}
