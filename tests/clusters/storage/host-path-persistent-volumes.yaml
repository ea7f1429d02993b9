# hostPath PersistentVolumes. One has a node affinity, like those that local-path-provisioner creates.
nodes: [n1, n2, n3]
run:
  app/db: {on: [n1, n2], spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: db}}]}}
  pinned/db: {on: [n3, n3, n2], spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: db}}]}}
cases:
  the replacement finds an empty directory:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [local-data: at-risk]
    document:
      /findings/0/message: "the replacement of db-1-0 may start without the data of claim db, which stays on n1"
  a volume with a node affinity pins its pod:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, findings: [volume-pinned], absent: [local-data]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: db, namespace: app}
spec: {volumeName: directory, accessModes: [ReadWriteMany]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: directory}
spec: {hostPath: {path: /data}, accessModes: [ReadWriteMany], claimRef: {namespace: app, name: db}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: db, namespace: pinned}
spec: {volumeName: named, accessModes: [ReadWriteMany]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: named}
spec:
  hostPath: {path: /data}
  accessModes: [ReadWriteMany]
  claimRef: {namespace: pinned, name: db}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n3]}]}]}}
