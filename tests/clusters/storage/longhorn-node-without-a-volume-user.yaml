# every volume has three replicas, no pod on n1 uses one, and web keeps a pod. An instance manager belongs to its node as a DaemonSet's pod does, so nothing important goes down.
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
  office/db:
    on: [n2]
    selector: {app.kubernetes.io/name: db}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: postgres
      image: 'registry.example/postgres:1.0'
      ports: [{name: main, containerPort: 5432}]
      readinessProbe: {tcpSocket: {port: 5432}}
      volumeMounts: [{name: data, mountPath: /data}]
    spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: dbdata}}]}
    startup: 10
    object: {spec: {strategy: {type: Recreate}}}
    service: {ports: [{name: main, port: 5432, targetPort: 5432}]}
  office/web:
    on: [n3, n1]
    selector: {app.kubernetes.io/name: web}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: web
      image: 'registry.example/web:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 10
    service: {ports: [{name: main, port: 8080, targetPort: 8080}]}
claims:
  office/dbdata:
    capacity: {storage: 8Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: longhorn
    csi:
      driver: driver.longhorn.io
      volumeHandle: office-dbdata
      volumeAttributes: {numberOfReplicas: '3', staleReplicaTimeout: '30', dataLocality: disabled}
cases:
  longhorn node without a volume user:
    ask: [node-failure, n1]
    verdict: safe
    exit: 0
    hides: [uncordon]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: longhorn}
provisioner: driver.longhorn.io
volumeBindingMode: Immediate
allowVolumeExpansion: true
reclaimPolicy: Delete
parameters: {numberOfReplicas: '3', staleReplicaTimeout: '30', dataLocality: disabled}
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
metadata: {name: csi-xv5bn4vjrkzxxd7v}
spec: {attacher: driver.longhorn.io, nodeName: n2, source: {persistentVolumeName: office-dbdata}}
status: {attached: true}
