# The chart version is a label of the claim template. Every part of volumeClaimTemplates is immutable.
# https://github.com/helm/charts/issues/7803. Seen on a real 1.34.3 control plane with Helm 3.19.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
run:
  app/db:
    on: [n2, n3, n1]
    kind: StatefulSet
    hashed: true
    defaulted: true
    requests: {cpu: 100m}
    container: {name: app, image: 'registry.example/app:1', readinessProbe: {tcpSocket: {port: 8000}}}
    startup: 5
    object:
      metadata:
        labels: {app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}
        managedFields:
          - manager: helm
            operation: Update
            apiVersion: apps/v1
            time: '2026-12-26T15:27:03Z'
            fieldsType: FieldsV1
            fieldsV1:
              'f:spec':
                'f:podManagementPolicy': {}
                'f:replicas': {}
                'f:selector': {}
                'f:serviceName': {}
                'f:template':
                  'f:metadata': {'f:labels': {'f:app': {}}}
                  'f:spec':
                    'f:containers':
                      'k:{"name":"app"}':
                        'f:image': {}
                        'f:name': {}
                        'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                        'f:resources': {'f:requests': {'f:cpu': {}}}
                'f:updateStrategy': {'f:rollingUpdate': {'f:partition': {}}, 'f:type': {}}
                'f:volumeClaimTemplates': {}
      spec:
        volumeClaimTemplates:
          - kind: PersistentVolumeClaim
            apiVersion: v1
            metadata: {name: data, labels: {helm.sh/chart: db-1.0.0}}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            status: {phase: Pending}
        serviceName: db
    each:
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]}}
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-1}}]}}
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-2}}]}}
cases:
  claim template label:
    ask: [rollout-preflight, -n, app, --with, tests/clusters/with/claim-template-label.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
    shows: [volumeClaimTemplates]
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
  name: data-db-0
  namespace: app
  labels: {app: db, helm.sh/chart: db-1.0.0}
  annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes'}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: app-data-db-0, storageClassName: standard}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-db-1
  namespace: app
  labels: {app: db, helm.sh/chart: db-1.0.0}
  annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes'}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: app-data-db-1, storageClassName: standard}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-db-2
  namespace: app
  labels: {app: db, helm.sh/chart: db-1.0.0}
  annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes'}
  finalizers: [kubernetes.io/pvc-protection]
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: app-data-db-2, storageClassName: standard}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: app-data-db-0, finalizers: [kubernetes.io/pv-protection]}
spec:
  capacity: {storage: 1Gi}
  nfs: {server: nfs.invalid, path: /data-db-0}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: app, name: data-db-0, apiVersion: v1}
  persistentVolumeReclaimPolicy: Retain
  storageClassName: standard
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-26T15:27:04Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: app-data-db-1, finalizers: [kubernetes.io/pv-protection]}
spec:
  capacity: {storage: 1Gi}
  nfs: {server: nfs.invalid, path: /data-db-1}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: app, name: data-db-1, apiVersion: v1}
  persistentVolumeReclaimPolicy: Retain
  storageClassName: standard
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-26T15:27:09Z'}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: app-data-db-2, finalizers: [kubernetes.io/pv-protection]}
spec:
  capacity: {storage: 1Gi}
  nfs: {server: nfs.invalid, path: /data-db-2}
  accessModes: [ReadWriteOnce]
  claimRef: {kind: PersistentVolumeClaim, namespace: app, name: data-db-2, apiVersion: v1}
  persistentVolumeReclaimPolicy: Retain
  storageClassName: standard
status: {phase: Bound, lastPhaseTransitionTime: '2026-12-26T15:27:14Z'}
