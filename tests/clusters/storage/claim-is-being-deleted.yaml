# Only their pods keep the claims of db and cache. The claim of web has two pods.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  shop/db: {on: [n1], kind: StatefulSet, mounts: [data]}
  shop/cache: {on: [n2], kind: StatefulSet, mounts: [kept]}
  shop/web: {on: [n2, n3], mounts: [files]}
claims:
  shop/data: {persistentVolumeReclaimPolicy: Delete}
  shop/kept: {persistentVolumeReclaimPolicy: Retain}
  shop/files: {persistentVolumeReclaimPolicy: Delete}
cases:
  a rollout deletes the data:
    {ask: [rollout-preflight, statefulset/db, -n, shop], verdict: unsafe, exit: 1, findings: [local-data: unsafe], shows: [db-0 loses the data of claim data]}
  so does a drain:
    {ask: [n1], verdict: unsafe, exit: 1, outcome: finishes, findings: [local-data: unsafe]}
  a retained volume keeps the data:
    {ask: [rollout-preflight, statefulset/cache, -n, shop], verdict: unsafe, exit: 1, findings: [local-data: at-risk]}
  another pod keeps the claim:
    {ask: [n3], verdict: at-risk, exit: 1, outcome: finishes, findings: [volume-pinned], absent: [local-data]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: shop, deletionTimestamp: '2026-03-02T07:00:00Z', finalizers: [kubernetes.io/pvc-protection]}
spec: {volumeName: shop-data, accessModes: [ReadWriteMany]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: kept, namespace: shop, deletionTimestamp: '2026-03-02T07:00:00Z', finalizers: [kubernetes.io/pvc-protection]}
spec: {volumeName: shop-kept, accessModes: [ReadWriteMany]}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: files, namespace: shop, deletionTimestamp: '2026-03-02T07:00:00Z', finalizers: [kubernetes.io/pvc-protection]}
spec: {volumeName: shop-files, accessModes: [ReadWriteMany]}
status: {phase: Bound}
