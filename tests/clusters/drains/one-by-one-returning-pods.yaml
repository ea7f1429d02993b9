# How an uncordon and the stable names of a StatefulSet affect the next drain.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n2], spec: {nodeSelector: {for: web}}}
cases:
  a previously cordoned node accepts pods after its own uncordon:
    {ask: [n1, n2, --one-by-one], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [replacement-pending]}
  replicas with local volumes return before the next drain:
    {ask: [n1, n2, n3, --one-by-one], outcome: finishes, exit: 1, verdict: at-risk, document: {/evictions/0/pod: db-0, /drain/perNode/2/outcome: finishes}, absent: [pdb-blocks-drain]}
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1, for: web}}
spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2, for: web}}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app}
spec:
  replicas: 3
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main}]}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: local}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: app, generation: 1}
spec: {minAvailable: 2, selector: {matchLabels: {app: db}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local}, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}
---
apiVersion: v1
kind: Pod
metadata:
  name: db-0
  namespace: app
  labels: {app: db}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: '', controller: true}]
spec: {nodeName: n1, containers: [{name: main}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0, namespace: app}, spec: {accessModes: [ReadWriteOnce], volumeName: disk-0, storageClassName: local}, status: {phase: Bound}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-0}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: local
  local: {path: /mnt}
  claimRef: {namespace: app, name: data-db-0}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]}]}}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: db-1
  namespace: app
  labels: {app: db}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: '', controller: true}]
spec: {nodeName: n2, containers: [{name: main}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-1}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-1, namespace: app}, spec: {accessModes: [ReadWriteOnce], volumeName: disk-1, storageClassName: local}, status: {phase: Bound}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-1}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: local
  local: {path: /mnt}
  claimRef: {namespace: app, name: data-db-1}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n2]}]}]}}
status: {phase: Bound}
---
apiVersion: v1
kind: Pod
metadata:
  name: db-2
  namespace: app
  labels: {app: db}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: '', controller: true}]
spec: {nodeName: n3, containers: [{name: main}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-2}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-2, namespace: app}, spec: {accessModes: [ReadWriteOnce], volumeName: disk-2, storageClassName: local}, status: {phase: Bound}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-2}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: local
  local: {path: /mnt}
  claimRef: {namespace: app, name: data-db-2}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n3]}]}]}}
status: {phase: Bound}
