# Two pods share a ReadWriteMany volume already, so a third does no harm. This must stay safe.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  site/web:
    on: [n2, n1]
    selector: {app.kubernetes.io/name: web}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: web
      image: 'registry.example/web:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
      volumeMounts: [{name: data, mountPath: /data}]
    spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: assets}}]}
    startup: 10
    service: {ports: [{name: main, port: 8080, targetPort: 8080}]}
claims:
  site/assets:
    capacity: {storage: 8Gi}
    accessModes: [ReadWriteMany]
    storageClassName: files
    csi: {driver: nfs.csi.k8s.io, volumeHandle: site-assets}
cases:
  another pod may mount a volume that two pods share already:
    ask: [rollout-preflight, deployment/web, -n, site]
    verdict: safe
    exit: 0
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: files}
provisioner: nfs.csi.k8s.io
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
reclaimPolicy: Delete
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: nfs.csi.k8s.io}, spec: {attachRequired: false}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n1}, spec: {drivers: [{name: nfs.csi.k8s.io, nodeID: n1}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n2}, spec: {drivers: [{name: nfs.csi.k8s.io, nodeID: n2}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n3}, spec: {drivers: [{name: nfs.csi.k8s.io, nodeID: n3}]}}
