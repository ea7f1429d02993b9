nodes: [n1, n2]
run:
  app/web:
    on: [n1, n1]
    spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
  app/plain: {on: [n2, n2]}
cases:
  two pods that share a ReadWriteOnce volume cannot be evicted one at a time:
    ask: [n1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain: unsafe, volume-detach-wait: info]
    document:
      /evictions/0/action: evict
      /evictions/1/action: stuck
  with --disable-eviction, pods that share a volume move together:
    ask: [n1, --disable-eviction]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [eviction-bypasses-budget: at-risk, single-replica: at-risk]
    absent: [volume-pinned, not-assessed]
  storage kinds are not needed for pods without volumes:
    ask: [n2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    without: [PersistentVolumeClaim, PersistentVolume, StorageClass, CSINode, CSIDriver, VolumeAttachment, ResourceClaim, DeviceClass]
    absent: [not-assessed]
  the verdict is unknown without PersistentVolumeClaims:
    ask: [n1, --disable-eviction]
    verdict: unknown
    outcome: finishes
    exit: 3
    without: [PersistentVolumeClaim]
    notAssessed: [persistentvolumeclaims]
  the verdict is unknown without PersistentVolumes:
    ask: [n1, --disable-eviction]
    verdict: unknown
    outcome: finishes
    exit: 3
    without: [PersistentVolume]
    notAssessed: [persistentvolumes]
  the verdict is unknown without the volume limits of CSINodes:
    ask: [n1, --disable-eviction]
    verdict: unknown
    outcome: finishes
    exit: 3
    without: [CSINode]
    notAssessed: [csinodes]
  the outcome is unknown without CSIDrivers, as the volume may need no attachment:
    ask: [n1]
    verdict: unknown
    outcome: unknown
    exit: 3
    without: [CSIDriver]
    notAssessed: [csidrivers]
  VolumeAttachments are not needed if no node has a volume limit:
    ask: [n1, --disable-eviction]
    verdict: at-risk
    outcome: finishes
    exit: 1
    without: [VolumeAttachment, StorageClass]
    findings: [volume-detach-wait: info]
    absent: [not-assessed]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: app}
spec: {accessModes: [ReadWriteOnce], volumeName: data}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: d}}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: n2}
spec: {drivers: [{name: disk.example.com}]}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: disk.example.com}
spec: {attachRequired: true}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: data-on-n1}
spec: {attacher: disk.example.com, nodeName: n1, source: {persistentVolumeName: data}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
