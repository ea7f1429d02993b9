# `placement` and `verify` simulate the failure of a node that runs all Ready replicas of a workload.
nodes: [n1, n2, n3]
run:
  app/forever: {on: [n1], spec: {tolerations: [{operator: Exists, effect: NoExecute}]}}
  app/pinned: {on: [n2], spec: {nodeSelector: {kubernetes.io/hostname: n2}}}
  app/spread: {on: [n1, n3]}
  app/stored: {on: [n3], spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}
cases:
  placement says how each outage ends:
    ask: [placement, -A]
    verdict: unsafe
    exit: 0
    findings: [rollout-stalls]
    document:
      /components/0/lossOfNode/0/outage: {ends: manual, certainty: certain, cause: tolerates-failure}
      /components/1/lossOfNode/0/outage: {ends: node-returns, certainty: certain, cause: unschedulable}
      /components/2/lossOfNode/0: {node: n1, left: 1, unserved: []}
      /components/3/lossOfNode/0/outage/ends: manual
  placement predicts no recovery without the volumes:
    ask: [placement, -A]
    without: [PersistentVolume]
    verdict: unsafe
    exit: 0
    document:
      /components/3/lossOfNode/0: {node: n3, left: 0, unserved: []}
  verify counts the workloads that may stay down:
    ask: [verify]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls]
    document:
      /survives: "3 of 4 workloads have only one replica: app/forever, app/pinned, app/stored. At least 3 of them may stay down"
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: app}, spec: {accessModes: [ReadWriteOnce], volumeName: data}, status: {phase: Bound}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: data}}}
