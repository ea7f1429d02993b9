# Every format of a holder identity, and leases without a holder. The files have no capture time, so no lease is stale.
nodes: [n1.example.org, n2, n3]
namespaces: [other]
run:
  led/worker:
    on: [n1.example.org, n2, n2]
    labels: &worker {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, helm.sh/chart: gpustack-operator-0.11.2}
    each: [{status: {podIP: 10.9.9.9}}]
  led/kueue-controller-manager:
    on: [n2, n3]
    labels: &kueue {app.kubernetes.io/name: kueue, app.kubernetes.io/instance: gpustack-operator, control-plane: controller-manager}
  led/node-feature-discovery-master:
    on: [n1.example.org, n2]
    labels: &master {app.kubernetes.io/name: node-feature-discovery, app.kubernetes.io/instance: gpustack-operator, role: master}
    spec: {containers: [{name: master, args: [-enable-leader-election]}]}
  led/csi-nfs-controller:
    on: [n1.example.org, n2]
    labels: {app: csi-nfs-controller}
    spec: {hostNetwork: true, containers: [{name: csi-provisioner, args: [--leader-election]}, {name: csi-resizer, args: [--leader-election]}]}
  led/csi-s3-controller:
    on: [n3]
    labels: {app: csi-s3-controller}
    spec: {containers: [{name: csi-provisioner, args: [--leader-election]}]}
  alone/worker: {on: [n1.example.org], labels: *worker}
  alone/node-feature-discovery-master: {on: [n2], labels: *master, spec: {containers: [{name: master}]}}
  lost/worker: {on: [n1.example.org, n2], labels: *worker}
  lost/kueue-controller-manager: {on: [n2, n3], labels: *kueue}
  lost/node-feature-discovery-master: {on: [n1.example.org], labels: *master, spec: {containers: [{name: master, args: [-enable-leader-election]}]}}
  twice/worker: {on: [n1.example.org], labels: *worker}
  twice/node-feature-discovery-master: {on: [n2, n2, n3], labels: *master, spec: {containers: [{name: master, args: [-enable-leader-election]}]}}
eachFlags: [--release, gpustack-operator, -n, led]
cases:
  every format of a holder identity is resolved:
    ask: [leases, -n, led, --fail-on, at-risk]
    verdict: at-risk
    exit: 1
    absent: [lease-missing, lease-stale, lease-holder-gone, leader-election-disabled]
    document:
      /leases/0/name: worker.gpustack.ai
      /leases/0/holder: {pod: worker-1-1, node: n2}
      /leases/0/holderIdentity: worker-1-1_6f1a
      /leases/0/ageSeconds: null
      /leases/0/stale: null
      /leases/0/transitions: 4
      /leases/0/successors: [worker-1-0]
      /leases/0/successorNodes: [n1.example.org]
      /leases/0/others: [{pod: worker-1-2, why: "it is on the holder's node, n2"}]
      /leases/0/gapAfterExit: [0, 5]
      /leases/0/gapAfterLoss: [13, 24]
      /leases/0/component: deployment/worker
      /leases/1/holder: null
      /leases/1/holderIdentity: ""
      /leases/1/successors: [kueue-controller-manager-1-0, kueue-controller-manager-1-1]
      /leases/2/holder: {pod: node-feature-discovery-master-1-0, node: n1.example.org}
      /leases/2/gapAfterExit: [13, 24]
      /leases/3/name: nfs-csi-gpustack-ai
      /leases/3/holder: {pod: csi-nfs-controller-1-0, node: n1.example.org}
      /leases/4/name: external-resizer-nfs-csi-gpustack-ai
      /leases/4/holder: {pod: csi-nfs-controller-1-1, node: n2}
      /leases/5/holder: {pod: csi-s3-controller-1-0, node: n3}
      /leases/5/successors: []
      /leases/5/gapAfterLoss: null
      /leases/6/name: cache-leader
      /leases/6/component: deployment/worker
      /leases/6/holder: {pod: worker-1-0, node: n1.example.org}
      /leases/7: null
      /missing: []
  placement shows the leaders and the failover times:
    ask: [placement, -n, led]
    verdict: at-risk
    exit: 0
    document:
      /components/0/leaders: [worker-1-1]
      /components/0/elections: [{lease: worker.gpustack.ai, of: controllers, state: held, gapAfterLoss: [13, 24]}]
      /components/1/leaders: []
      /components/1/elections/0/state: released
      /components/1/elections/0/gapAfterLoss: null
      /components/4/elections/0/state: held
      /components/4/elections/0/gapAfterLoss: null
  placement shows no leader if the holder no longer exists:
    ask: [placement, -n, lost]
    verdict: at-risk
    exit: 0
    document:
      /components/0/leaders: []
      /components/0/elections/0/state: holder-gone
  the leader is unknown without Leases:
    ask: [placement, -n, led]
    without: [Lease]
    verdict: at-risk
    exit: 0
    document:
      /components/0/leaderNodes: []
      /components/0/elections/0/state: unknown
  a single replica without leader election needs no lease:
    ask: [leases, -n, alone]
    verdict: at-risk
    exit: 0
    findings: [lease-missing: at-risk]
    document:
      /missing: [{name: worker.gpustack.ai, namespace: alone, component: deployment/worker, lock: Lease}]
  leases reports holders that no longer exist:
    ask: [leases, -n, lost]
    verdict: at-risk
    exit: 0
    findings: [lease-holder-gone: at-risk]
    document:
      /leases/0/holder: null
      /leases/0/holderUnknown: no pod or node fits the holder "worker-9-9_1"
      /leases/2/holder: {pod: null, node: n3}
      /findings/1/object/name: worker.gpustack.ai
      /findings/2: null
  the holder pod is unknown if two replicas run on the holder's node:
    ask: [leases, -n, twice]
    verdict: at-risk
    exit: 0
    findings: [lease-missing]
    absent: [lease-holder-gone]
    document:
      /leases/0/holder: {pod: null, node: n2}
      /leases/0/successors: [node-feature-discovery-master-1-2]
  "-A lists the leases of all namespaces":
    ask: [leases, -A, -n, led]
    verdict: at-risk
    exit: 0
    document:
      /leases/7/name: c1f6bfd2.kueue.x-k8s.io
      /leases/7/namespace: lost
  the verdict is unknown without pods:
    ask: [leases, -n, led]
    without: [Pod]
    verdict: unknown
    exit: 3
    notAssessed: [pods]
  the verdict is unknown without nodes:
    ask: [leases, -n, led]
    without: [Node]
    verdict: unknown
    exit: 3
    notAssessed: [nodes]
  the verdict is unknown without Leases:
    ask: [leases, -n, led]
    without: [Lease]
    verdict: unknown
    exit: 3
    notAssessed: [leases]
  the verdict does not depend on ReplicaSets, PDBs or Services:
    ask: [leases, -n, led]
    without: [ReplicaSet, PodDisruptionBudget, Service]
    verdict: at-risk
    exit: 0
    findings: [leader-without-standby: at-risk]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: led}
spec: {holderIdentity: worker-1-1_6f1a, leaseDurationSeconds: 15, leaseTransitions: 4, renewTime: '2026-01-01T00:00:00.000000Z'}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: applications.worker.gpustack.ai, namespace: led}, spec: {holderIdentity: "", leaseDurationSeconds: 60}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: c1f6bfd2.kueue.x-k8s.io, namespace: led}, spec: {holderIdentity: "", leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: nfd-master.nfd.kubernetes.io, namespace: led}, spec: {holderIdentity: n1.example.org_77, leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: nfs-csi-gpustack-ai, namespace: led}, spec: {holderIdentity: n1-example-org, leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: external-resizer-nfs-csi-gpustack-ai, namespace: led}, spec: {holderIdentity: n2, leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: s3-csi-gpustack-ai, namespace: led}, spec: {holderIdentity: csi-s3-controller-1-0, leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: cache-leader, namespace: led}, spec: {holderIdentity: "10.9.9.9:50051", leaseDurationSeconds: 5}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: lost}, spec: {holderIdentity: worker-9-9_1, leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: c1f6bfd2.kueue.x-k8s.io, namespace: lost}, spec: {holderIdentity: kueue-controller-manager-1-0_1, leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: nfd-master.nfd.kubernetes.io, namespace: lost}, spec: {holderIdentity: n3_1, leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: nfd-master.nfd.kubernetes.io, namespace: twice}, spec: {holderIdentity: n2_1, leaseDurationSeconds: 15}}
