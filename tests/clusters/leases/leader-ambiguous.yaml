# A lease that names a node with two replicas. One is evicted, and a PDB blocks the other.
nodes: [n1, n2]
run:
  gpustack-system/node-feature-discovery-master:
    on: [n1, n1]
    labels: {app.kubernetes.io/name: node-feature-discovery, app.kubernetes.io/instance: gpustack-operator, role: master}
    spec: {containers: [{name: master, args: [-enable-leader-election]}]}
    each: [{}, {metadata: {labels: {kept: "yes"}}}]
  gpustack-system/gpustack-operator-worker:
    on: [n2]
    labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, helm.sh/chart: gpustack-operator-0.11.2}
cases:
  the evicted replica may be the leader:
    ask: [n1, -n, gpustack-system]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [leader-moves: info]
    absent: [leader-without-standby]
    document:
      /leaders/0/holder: node-feature-discovery-master-1-0 or node-feature-discovery-master-1-1
      /leaders/0/successors: [node-feature-discovery-master-1-1]
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: kept, namespace: gpustack-system}, spec: {maxUnavailable: 0, selector: {matchLabels: {kept: "yes"}}}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: nfd-master.nfd.kubernetes.io, namespace: gpustack-system}, spec: {holderIdentity: n1_1, leaseDurationSeconds: 15}}
