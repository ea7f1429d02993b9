# The volume has one Longhorn replica, as its attributes show. If that is on n1, the taint does not bring the pod back: the volume is
# faulted until n1 returns. The answer must not promise a recovery without that condition.
# https://github.com/longhorn/longhorn/issues/3670
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  longhorn-system/longhorn-manager:
    on: [n1, n3, n2]
    kind: DaemonSet
    selector: {app.kubernetes.io/name: longhorn-manager}
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: longhorn-manager
      image: 'registry.example/longhorn-manager:1.0'
      ports: [{name: main, containerPort: 9500}]
      readinessProbe: {tcpSocket: {port: 9500}}
    startup: 10
    object: {spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}}}
    pod:
      metadata: {labels: {controller-revision-hash: n47m8xkm8h}}
      spec:
        tolerations:
          - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
          - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}
  longhorn-system/longhorn-csi-plugin:
    on: [n3, n1, n2]
    kind: DaemonSet
    selector: {app.kubernetes.io/name: longhorn-csi-plugin}
    requests: {cpu: 100m, memory: 128Mi}
    container: {name: longhorn-csi-plugin, image: 'registry.example/longhorn-csi-plugin:1.0'}
    startup: 10
    object: {spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}}}
    pod:
      metadata: {labels: {controller-revision-hash: z9zf29d5sx}}
      spec:
        tolerations:
          - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
          - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}
  longhorn-system/csi-attacher:
    on: [n2, n1, n3]
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container: {name: csi-attacher, image: 'registry.example/longhornio/csi-attacher:v4.9.0'}
    startup: 10
  data/store:
    on: [n1]
    kind: StatefulSet
    selector: {app.kubernetes.io/name: store}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: store
      image: 'registry.example/store:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
      volumeMounts: [{name: data, mountPath: /data}]
    startup: 20
    object:
      spec:
        serviceName: store
        volumeClaimTemplates:
          - apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], storageClassName: longhorn, resources: {requests: {storage: 8Gi}}}
    pod: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-store-0}}]}}
    service: {ports: [{name: main, port: 8080, targetPort: 8080}]}
claims:
  data/data-store-0:
    capacity: {storage: 8Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: longhorn
    csi:
      driver: driver.longhorn.io
      volumeHandle: data-data-store-0
      volumeAttributes: {numberOfReplicas: '1', staleReplicaTimeout: '30', dataLocality: disabled}
cases:
  volume with one copy:
    ask: [node-failure, n1]
    verdict: unsafe
    exit: 1
    findings: [{dependency-outage: at-risk}, {failure-stays-down: unsafe}]
    shows: [only copy]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: longhorn}
provisioner: driver.longhorn.io
volumeBindingMode: Immediate
allowVolumeExpansion: true
reclaimPolicy: Delete
parameters: {numberOfReplicas: '1', staleReplicaTimeout: '30', dataLocality: disabled}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: driver.longhorn.io}, spec: {attachRequired: true}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n1}, spec: {drivers: [{name: driver.longhorn.io, nodeID: n1}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n2}, spec: {drivers: [{name: driver.longhorn.io, nodeID: n2}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n3}, spec: {drivers: [{name: driver.longhorn.io, nodeID: n3}]}}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: external-attacher-leader-driver-longhorn-io, namespace: longhorn-system}
spec:
  holderIdentity: csi-attacher-1-2_5d2409af-7181-406a-af64-b4e8258fc28e
  leaseDurationSeconds: 15
  acquireTime: '2026-12-01T08:00:08.000000Z'
  renewTime: '2026-12-20T10:00:00.000000Z'
  leaseTransitions: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: instance-manager-c82561ec215a6e31807ceedf3b3bd25e
  namespace: longhorn-system
  labels:
    longhorn.io/component: instance-manager
    longhorn.io/instance-manager-type: aio
    longhorn.io/managed-by: longhorn-manager
    longhorn.io/node: n1
  ownerReferences:
    - apiVersion: longhorn.io/v1beta2
      kind: InstanceManager
      name: instance-manager-c82561ec215a6e31807ceedf3b3bd25e
      controller: true
spec:
  containers:
    - {name: instance-manager, image: 'registry.example/instance-manager:1.0', resources: {requests: {cpu: 480m, memory: 128Mi}}}
  restartPolicy: Never
  nodeName: n1
status:
  phase: Running
  conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T08:00:10Z'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: instance-manager-c82561ec215a6e31807ceedf3b3bd25e, namespace: longhorn-system, generation: 1}
spec:
  selector:
    matchLabels:
      longhorn.io/component: instance-manager
      longhorn.io/instance-manager-type: aio
      longhorn.io/managed-by: longhorn-manager
      longhorn.io/node: n1
  minAvailable: 1
status: {observedGeneration: 1, expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: v1
kind: Pod
metadata:
  name: instance-manager-a6bbc91ae73dd21c0533f735470a9cd0
  namespace: longhorn-system
  labels:
    longhorn.io/component: instance-manager
    longhorn.io/instance-manager-type: aio
    longhorn.io/managed-by: longhorn-manager
    longhorn.io/node: n2
  ownerReferences:
    - apiVersion: longhorn.io/v1beta2
      kind: InstanceManager
      name: instance-manager-a6bbc91ae73dd21c0533f735470a9cd0
      controller: true
spec:
  containers:
    - {name: instance-manager, image: 'registry.example/instance-manager:1.0', resources: {requests: {cpu: 480m, memory: 128Mi}}}
  restartPolicy: Never
  nodeName: n2
status:
  phase: Running
  conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T08:00:10Z'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: instance-manager-a6bbc91ae73dd21c0533f735470a9cd0, namespace: longhorn-system, generation: 1}
spec:
  selector:
    matchLabels:
      longhorn.io/component: instance-manager
      longhorn.io/instance-manager-type: aio
      longhorn.io/managed-by: longhorn-manager
      longhorn.io/node: n2
  minAvailable: 1
status: {observedGeneration: 1, expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: v1
kind: Pod
metadata:
  name: instance-manager-4443aee183b279f76a95c13c7f5bca0d
  namespace: longhorn-system
  labels:
    longhorn.io/component: instance-manager
    longhorn.io/instance-manager-type: aio
    longhorn.io/managed-by: longhorn-manager
    longhorn.io/node: n3
  ownerReferences:
    - apiVersion: longhorn.io/v1beta2
      kind: InstanceManager
      name: instance-manager-4443aee183b279f76a95c13c7f5bca0d
      controller: true
spec:
  containers:
    - {name: instance-manager, image: 'registry.example/instance-manager:1.0', resources: {requests: {cpu: 480m, memory: 128Mi}}}
  restartPolicy: Never
  nodeName: n3
status:
  phase: Running
  conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T08:00:10Z'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: instance-manager-4443aee183b279f76a95c13c7f5bca0d, namespace: longhorn-system, generation: 1}
spec:
  selector:
    matchLabels:
      longhorn.io/component: instance-manager
      longhorn.io/instance-manager-type: aio
      longhorn.io/managed-by: longhorn-manager
      longhorn.io/node: n3
  minAvailable: 1
status: {observedGeneration: 1, expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: csi-z5w4l9rtlvw5sfq7}
spec: {attacher: driver.longhorn.io, nodeName: n1, source: {persistentVolumeName: data-data-store-0}}
status: {attached: true}
