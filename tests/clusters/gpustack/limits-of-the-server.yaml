# Each namespace has a server of GPUStack. Only that of `movable` has nothing left to fix.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  movable/gpustack-server: &server
    {kind: StatefulSet, on: [n1], mounts: [data], container: {name: gpustack-server}, startup: 20}
  pinned/gpustack-server: *server
  selected/gpustack-server:
    {<<: *server, spec: {nodeSelector: {kubernetes.io/hostname: n1}}}
  crashing/gpustack-server: {<<: *server, waiting: CrashLoopBackOff}
  host/gpustack-server:
    kind: StatefulSet
    on: [n1]
    container: &data {name: gpustack-server, volumeMounts: [{name: data, mountPath: /var/lib/gpustack}]}
    spec: {volumes: [{name: data, hostPath: {path: /data}}]}
  empty/gpustack-server:
    {kind: StatefulSet, on: [n1], container: *data, spec: {volumes: [{name: data, emptyDir: {}}]}}
  deleted/gpustack-server: *server
  other/db: {kind: StatefulSet, on: [n1], mounts: [data]}
claims:
  movable/data: &shared {nfs: {server: files.example.com}}
  selected/data: *shared
  crashing/data: *shared
  other/data: *shared
  pinned/data:
    local: {path: /data}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]}]}}
cases:
  the audit passes, and still tells of the outage:
    ask: [audit, -n, movable]
    verdict: safe
    exit: 0
    findings: [failure-stays-down: unsafe, single-replica: at-risk]
    document: {/findings/0/limit: true, /risks/0/limit: true, /workloads/0/nodeFailure: unsafe}
    opens: [OK, Nothing is left to fix]
    shows: ["If n1 fails, gpustack-server stays down until you act. `node-failure n1` has the steps"]
    hides: [--accept]
  verify passes, and does not say that it survives:
    {ask: [verify, -n, movable], verdict: safe, exit: 0, findings: [below-ha-replicas: at-risk], document: {/survivesAnyNode: false}, opens: [OK], shows: ['limit If n1 fails']}
  placement passes its gate:
    {ask: [placement, -n, movable, --fail-on, at-risk], verdict: safe, exit: 0, opens: [OK], hides: [left to fix]}
  accepting a limit changes nothing:
    {ask: [verify, -n, movable, --accept, failure-stays-down], verdict: safe, exit: 0, opens: [OK], hides: [accepted]}
  without its volume nothing shows that it can move:
    {ask: [audit, -n, movable], without: [PersistentVolume], verdict: unsafe, exit: 1, findings: [failure-stays-down]}
  a pinned volume is no limit:
    {ask: [audit, -n, pinned], verdict: unsafe, exit: 1, findings: [failure-stays-down], hides: [limit]}
  nor in verify:
    {ask: [verify, -n, pinned], verdict: unsafe, exit: 1, findings: [failure-stays-down], hides: [limit]}
  nor is a server that no other node may run:
    {ask: [audit, -n, selected], verdict: unsafe, exit: 1, findings: [failure-stays-down], hides: [limit]}
  nor one whose data stays on its node:
    {ask: [verify, -n, host], verdict: unsafe, exit: 1, findings: [failure-stays-down], hides: [limit]}
  nor one whose data is deleted:
    {ask: [verify, -n, empty], verdict: unsafe, exit: 1, findings: [failure-stays-down], hides: [limit]}
  nor one whose claim is being deleted:
    {ask: [verify, -n, deleted], verdict: unsafe, exit: 1, findings: [local-data], shows: [being deleted], hides: [limit]}
  a server that is down is not asked to move its volume:
    {ask: [verify, -n, crashing], verdict: unsafe, exit: 1, findings: [workload-down], hides: [below-ha-replicas]}
  an outage that is happening is no limit:
    {ask: [audit, -n, crashing], verdict: unsafe, exit: 1, findings: [workload-down], shows: [UI, kubectl logs], hides: [limit]}
  nor is another StatefulSet:
    {ask: [audit, -n, other], verdict: unsafe, exit: 1, findings: [failure-stays-down], shows: [--accept=failure-stays-down=other/db], hides: [limit, annotate]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: deleted, deletionTimestamp: '2026-03-02T09:00:00Z', finalizers: [kubernetes.io/pvc-protection]}
spec: {volumeName: doomed, accessModes: [ReadWriteMany]}
status: {phase: Bound}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: doomed}, spec: {nfs: {server: files.example.com}, persistentVolumeReclaimPolicy: Delete}}
