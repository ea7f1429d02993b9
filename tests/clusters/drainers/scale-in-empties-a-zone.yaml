# n1 is the only node in the zone of a disk.
nodes: [n1, n2]
nodeFields:
  n1: {labels: {topology.kubernetes.io/zone: east}}
  n2: {labels: {topology.kubernetes.io/zone: west}}
run:
  app/db: {kind: StatefulSet, on: [n1], mounts: [data]}
cases:
  the to-do names the zone:
    ask: [drain-plan, n1, --by, eks-scale-in]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [volume-pinned]
    shows: [keep a node in zone east]
    hides: [repair its PersistentVolumeClaims]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  claimRef: {namespace: app, name: data}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [east]}]}]}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: app, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
spec: {volumeName: disk, accessModes: [ReadWriteOnce]}
status: {phase: Bound}
