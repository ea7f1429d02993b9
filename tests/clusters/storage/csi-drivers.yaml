# The disk's CSI driver runs on n1 and n2, but not on n3. n4 has no driver at all.
nodes: [n1, n2, n3, n4, n5]
run:
  app/db: {on: [n1, n2], spec: {nodeSelector: {kubernetes.io/hostname: n3}, volumes: [{name: data, persistentVolumeClaim: {claimName: disk}}]}}
  both/db: {on: [n2, n2, n4, n4], spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: disk}}]}}
  inline/web: {on: [n5, n5, n4, n4], spec: {volumes: [{name: certificate, csi: {driver: inline.example.com}}]}}
cases:
  without CSINodes, a rollout may put a pod where its driver is missing:
    {ask: [rollout-preflight, -n, inline], without: [CSINode], verdict: unknown, exit: 3, notAssessed: [csinodes]}
  a volume is never mounted on a node without its CSI driver:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document:
      /findings/0/certainty: certain
      /findings/0/evidence/0: "n3: CSI driver disk.example.com is not registered there"
  the replacement is at risk if only some nodes have its CSI driver:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-running: at-risk]}
  a CSI driver that is not registered on the pod's current node is not required elsewhere:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running]}
  an inline CSI volume also needs its driver:
    {ask: [n5], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-running: at-risk]}
  the verdict for an inline CSI volume is unknown without CSINodes:
    {ask: [n5], verdict: unknown, outcome: finishes, exit: 3, without: [CSINode], notAssessed: [csinodes]}
  the verdict for a PVC is unknown without CSINodes:
    {ask: [n1], verdict: unknown, outcome: finishes, exit: 3, without: [CSINode], notAssessed: [csinodes]}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n1}, spec: {drivers: [{name: disk.example.com}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n2}, spec: {drivers: [{name: other.example.com}, {name: disk.example.com}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n3}, spec: {drivers: [{name: other.example.com}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: n5}, spec: {drivers: [{name: inline.example.com}]}}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: disk.example.com}, spec: {attachRequired: false}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: disk, namespace: app}, spec: {volumeName: disk, accessModes: [ReadWriteMany]}, status: {phase: Bound}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {csi: {driver: disk.example.com, volumeHandle: a}, accessModes: [ReadWriteMany], claimRef: {namespace: app, name: disk}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: disk, namespace: both}, spec: {volumeName: disk-2, accessModes: [ReadWriteMany]}, status: {phase: Bound}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk-2}, spec: {csi: {driver: disk.example.com, volumeHandle: b}, accessModes: [ReadWriteMany], claimRef: {namespace: both, name: disk}}}
