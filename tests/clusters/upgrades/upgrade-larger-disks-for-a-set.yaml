# The size in volumeClaimTemplates cannot change, so the upgrade is rejected. The way out is to enlarge each claim, and to recreate the
# StatefulSet with --cascade=orphan. Recreating alone leaves the disks as small as they are.
# https://github.com/bitnami/charts/issues/21787
nodes: [n1, n2, n3]
allNodes: {labels: {topology.kubernetes.io/zone: zone-a}, allocatable: {cpu: '8', memory: 32Gi}}
run:
  queue/broker:
    on: [n1, n2, n3]
    kind: StatefulSet
    selector: {app.kubernetes.io/name: broker}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: broker
      image: 'registry.example/broker:1.0'
      ports: [{name: main, containerPort: 9092}]
      readinessProbe: {tcpSocket: {port: 9092}}
      volumeMounts: [{name: data, mountPath: /data}]
    startup: 20
    object:
      metadata:
        labels: {app.kubernetes.io/name: broker, app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: broker, meta.helm.sh/release-namespace: queue}
      spec:
        serviceName: broker
        volumeClaimTemplates:
          - apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], storageClassName: block, resources: {requests: {storage: 8Gi}}}
    each:
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-broker-0}}]}}
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-broker-1}}]}}
      - {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-broker-2}}]}}
    service: {ports: [{name: main, port: 9092, targetPort: 9092}]}
cases:
  larger disks for a set:
    ask: [rollout-preflight, -n, queue, --with, tests/clusters/with/larger-disks-for-a-set.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-rejected: unsafe}]
    shows: [volumeClaimTemplates, --cascade=orphan, resize]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: block}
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
apiVersion: v1
kind: PersistentVolume
metadata: {name: queue-data-broker-0, annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}}
spec:
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: block
  claimRef: {kind: PersistentVolumeClaim, namespace: queue, name: data-broker-0}
  csi: {driver: ebs.csi.aws.com, volumeHandle: queue-data-broker-0}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-a]}]}]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-broker-0, namespace: queue, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: block, volumeName: queue-data-broker-0, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 8Gi}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-pjwtvv8kq6r6k9x2}
spec: {attacher: ebs.csi.aws.com, nodeName: n1, source: {persistentVolumeName: queue-data-broker-0}}
status: {attached: true}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: queue-data-broker-1, annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}}
spec:
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: block
  claimRef: {kind: PersistentVolumeClaim, namespace: queue, name: data-broker-1}
  csi: {driver: ebs.csi.aws.com, volumeHandle: queue-data-broker-1}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-a]}]}]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-broker-1, namespace: queue, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: block, volumeName: queue-data-broker-1, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 8Gi}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-2wbpr5px92zdfqwd}
spec: {attacher: ebs.csi.aws.com, nodeName: n2, source: {persistentVolumeName: queue-data-broker-1}}
status: {attached: true}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: queue-data-broker-2, annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}}
spec:
  capacity: {storage: 8Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: block
  claimRef: {kind: PersistentVolumeClaim, namespace: queue, name: data-broker-2}
  csi: {driver: ebs.csi.aws.com, volumeHandle: queue-data-broker-2}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-a]}]}]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-broker-2, namespace: queue, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: block, volumeName: queue-data-broker-2, resources: {requests: {storage: 8Gi}}}
status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 8Gi}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-vlcp9g6ksfhk7lfn}
spec: {attacher: ebs.csi.aws.com, nodeName: n3, source: {persistentVolumeName: queue-data-broker-2}}
status: {attached: true}
