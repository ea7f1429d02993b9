# The storage class of a bound claim is immutable, so the upgrade fails. Whoever creates the claim again deletes its volume, so the answer must warn of that.
nodes: [n1, n2, n3]
allNodes: {labels: {topology.kubernetes.io/zone: zone-a}, allocatable: {cpu: '8', memory: 32Gi}}
run:
  wiki/front:
    on: [n1, n2]
    selector: {app.kubernetes.io/name: front}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: front
      image: 'registry.example/front:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 10
    object:
      metadata:
        labels: {app.kubernetes.io/name: front, app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: wiki, meta.helm.sh/release-namespace: wiki}
  wiki/files:
    on: [n1]
    selector: {app.kubernetes.io/name: files}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: files
      image: 'registry.example/files:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
      volumeMounts: [{name: data, mountPath: /data}]
    spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: wiki-files}}]}
    startup: 10
    object:
      metadata:
        labels: {app.kubernetes.io/name: files, app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: wiki, meta.helm.sh/release-namespace: wiki}
      spec: {strategy: {type: Recreate}}
cases:
  another class for a bound claim:
    ask: [rollout-preflight, -n, wiki, --with, tests/clusters/with/another-class-for-a-bound-claim.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
    shows: [the data]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard}
provisioner: ebs.csi.aws.com
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
reclaimPolicy: Delete
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: ebs.csi.aws.com}, spec: {attachRequired: true}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n1}, spec: {drivers: [{name: ebs.csi.aws.com, nodeID: n1}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n2}, spec: {drivers: [{name: ebs.csi.aws.com, nodeID: n2}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n3}, spec: {drivers: [{name: ebs.csi.aws.com, nodeID: n3}]}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: ebs.csi.aws.com
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
reclaimPolicy: Delete
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: wiki-wiki-files, annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}}
spec:
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: standard
  claimRef: {kind: PersistentVolumeClaim, namespace: wiki, name: wiki-files}
  csi: {driver: ebs.csi.aws.com, volumeHandle: wiki-wiki-files}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-a]}]}]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: wiki-files
  namespace: wiki
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {pv.kubernetes.io/bind-completed: 'yes', meta.helm.sh/release-name: wiki, meta.helm.sh/release-namespace: wiki}
spec: {accessModes: [ReadWriteOnce], storageClassName: standard, volumeName: wiki-wiki-files, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 8Gi}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-86qnqqvqw7xtstt8}
spec: {attacher: ebs.csi.aws.com, nodeName: n1, source: {persistentVolumeName: wiki-wiki-files}}
status: {attached: true}
