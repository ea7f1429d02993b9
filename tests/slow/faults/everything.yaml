# A drain of n1 reads every kind.
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1, node-role.kubernetes.io/control-plane: 'true'}}
status:
  nodeInfo: {kubeletVersion: v1.36.2+k0s}
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2}}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
---
apiVersion: v1
kind: Namespace
metadata: {name: app}
status: {phase: Active}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: app, uid: d, labels: {app: web}}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: web
      priorityClassName: high
      runtimeClassName: fast
      priority: 1000
      containers: [{name: web, image: web, resources: {requests: {cpu: 100m}}}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      resourceClaims: [{name: gpu, resourceClaimName: shared}]
status: {replicas: 2, readyReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-1
  namespace: app
  uid: r
  labels: {app: web}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: d, controller: true}]
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: web
      priorityClassName: high
      runtimeClassName: fast
      priority: 1000
      containers: [{name: web, image: web, resources: {requests: {cpu: 100m}}}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      resourceClaims: [{name: gpu, resourceClaimName: shared}]
status: {replicas: 2, readyReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1-a
  namespace: app
  uid: pa
  labels: {app: web}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: r, controller: true}]
spec:
  nodeName: n1
  serviceAccountName: web
  priorityClassName: high
  runtimeClassName: fast
  priority: 1000
  containers: [{name: web, image: web, resources: {requests: {cpu: 100m}}}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  resourceClaims: [{name: gpu, resourceClaimName: shared}]
status:
  phase: Running
  conditions: [{type: Ready, status: 'True'}]
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1-b
  namespace: app
  uid: pb
  labels: {app: web}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: r, controller: true}]
spec:
  nodeName: n2
  serviceAccountName: web
  priorityClassName: high
  runtimeClassName: fast
  priority: 1000
  containers: [{name: web, image: web, resources: {requests: {cpu: 100m}}}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  resourceClaims: [{name: gpu, resourceClaimName: shared}]
status:
  phase: Running
  conditions: [{type: Ready, status: 'True'}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: app, uid: ds}
spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: agent, image: agent}]}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: agent-a
  namespace: app
  uid: pda
  labels: {app: agent}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: agent, uid: ds, controller: true}]
spec: {nodeName: n1, containers: [{name: agent, image: agent}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: web, namespace: app}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: high}
value: 1000
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: fast}
handler: fast
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: app}
spec: {volumeName: data, accessModes: [ReadWriteMany], storageClassName: shared}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: data}
spec:
  accessModes: [ReadWriteMany]
  storageClassName: shared
  claimRef: {namespace: app, name: data}
  csi: {driver: nfs.csi.k8s.io, volumeHandle: data}
status: {phase: Bound}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: shared}
provisioner: nfs.csi.k8s.io
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: n1}
spec: {drivers: [{name: nfs.csi.k8s.io, nodeID: n1, allocatable: {count: 16}}]}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: n2}
spec: {drivers: [{name: nfs.csi.k8s.io, nodeID: n2, allocatable: {count: 16}}]}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: nfs.csi.k8s.io}
spec: {attachRequired: false}
---
# Its class is not there, so that it is certain that no replacement is placed.
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: shared, namespace: app}
spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gone}}]}}
