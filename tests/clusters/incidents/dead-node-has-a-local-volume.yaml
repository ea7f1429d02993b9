# n2 is dead, and the only volume of pg is on it.
nodes: [n1, n2]
nodeFields:
  n2:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown}]}
run:
  shop/pg:
    on: [n2]
    kind: StatefulSet
    spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
    pod: {metadata: {deletionTimestamp: '2026-03-02T09:00:00Z'}, status: {conditions: [{type: Ready, status: 'False'}]}}
cases:
  another node does not have its data:
    {ask: [node-failure, n2], verdict: unsafe, exit: 1, findings: [node-not-responding], shows: [claim shop/data]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: shop}
spec: {volumeName: local, accessModes: [ReadWriteOnce]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: local}
spec:
  local: {path: /data}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n2]}]}]}}
