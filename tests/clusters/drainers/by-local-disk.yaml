nodes: []
cases:
  with kubectl drain, each pod returns to its local disk after the uncordon:
    {ask: [drain-plan], verdict: safe, exit: 0}
  kOps replaces the node, so the first pod stays Pending and exhausts the PDB:
    ask: [drain-plan, --by, kops]
    verdict: unsafe
    outcome: fails
    exit: 1
    document:
      /done: {least: 1, most: 1}
      /lostData: [db/data-pg-0, db/data-pg-1, db/data-pg-2]
      /pending: [db/pg-0]
      /moreNodes: null
    shows: [copy the data]
    hides: [allow one eviction, get pg-0 Ready, repair its PersistentVolumeClaims]
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1, kops.k8s.io/instancegroup: nodes}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-0}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: local
  claimRef: {namespace: db, name: data-pg-0}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]}]}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-pg-0, namespace: db, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
spec: {volumeName: disk-0, storageClassName: local, accessModes: [ReadWriteOnce]}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: pg-0
  namespace: db
  labels: {app: pg}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pg, controller: true}]
spec: {nodeName: n1, containers: [{name: pg}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-pg-0}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2, kops.k8s.io/instancegroup: nodes}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-1}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: local
  claimRef: {namespace: db, name: data-pg-1}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n2]}]}]}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-pg-1, namespace: db, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
spec: {volumeName: disk-1, storageClassName: local, accessModes: [ReadWriteOnce]}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: pg-1
  namespace: db
  labels: {app: pg}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pg, controller: true}]
spec: {nodeName: n2, containers: [{name: pg}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-pg-1}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3, kops.k8s.io/instancegroup: nodes}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-2}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: local
  claimRef: {namespace: db, name: data-pg-2}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n3]}]}]}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-pg-2, namespace: db, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
spec: {volumeName: disk-2, storageClassName: local, accessModes: [ReadWriteOnce]}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: pg-2
  namespace: db
  labels: {app: pg}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: pg, controller: true}]
spec: {nodeName: n3, containers: [{name: pg}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-pg-2}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: pg, namespace: db}
spec:
  replicas: 3
  selector: {matchLabels: {app: pg}}
  template: {metadata: {labels: {app: pg}}, spec: {containers: [{name: pg}]}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: local, accessModes: [ReadWriteOnce]}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pg, namespace: db, generation: 1}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: pg}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
