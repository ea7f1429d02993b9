# One DaemonSet has no pod, one crashes, and one selects no node.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    budget: {maxUnavailable: 1}
    service: {ports: [{port: 443}]}
  gpustack-system/kueue-controller-manager:
    on: [n1, n2]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    budget: {maxUnavailable: 1}
    service: {ports: [{port: 443}]}
  gpustack-system/csi-nfs-node:
    on: []
    kind: DaemonSet
    object:
      metadata: {labels: {app: csi-nfs-node, app.kubernetes.io/instance: gpustack-operator}}
      status: {desiredNumberScheduled: 3}
  gpustack-system/csi-s3-node:
    on: [n3]
    kind: DaemonSet
    object:
      metadata: {labels: {app: csi-s3-node, app.kubernetes.io/instance: gpustack-operator}}
      status: {desiredNumberScheduled: 1}
    waiting: CrashLoopBackOff
    spec: {nodeSelector: {kubernetes.io/hostname: n3}}
  gpustack-system/idle:
    on: []
    kind: DaemonSet
    object:
      metadata: {labels: {app: idle, app.kubernetes.io/instance: gpustack-operator}}
      status: {desiredNumberScheduled: 0}
    spec: {nodeSelector: {gpu: amd}}
cases:
  missing pods are an outage:
    {ask: [verify], verdict: unsafe, exit: 1, findings: [workload-down], shows: [csi-nfs-node is down, has not created its pods], hides: [idle]}
  a drain names both outages:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, document: {/brokenNow/1: 'csi-s3-node is down: it crash-loops'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: gpustack-system},
  spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: c1f6bfd2.kueue.x-k8s.io, namespace: gpustack-system},
  spec: {holderIdentity: kueue-controller-manager-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
