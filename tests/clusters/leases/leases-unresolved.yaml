# Leader elections that use no Lease, and holders that match no pod or node.
nodes: [n1, n2, n3]
run:
  old/csi-nfs-controller:
    on: [n1, n2]
    labels: {app: csi-nfs-controller}
    spec: {containers: [{name: csi-provisioner, args: [--leader-election, --leader-election-type=endpoints]}, {name: csi-resizer, args: [--leader-election]}]}
  old/csi-s3-controller:
    on: [n3]
    labels: {app: csi-s3-controller}
    spec: {containers: [{name: csi-provisioner}]}
  old/worker: {on: [n3], labels: &worker {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, helm.sh/chart: gpustack-operator-0.11.2}}
  odd/worker: {on: [n1, n2], labels: *worker}
eachFlags: [--release, gpustack-operator, -n, old]
cases:
  leases reports an election that uses Endpoints:
    reports: ["https://github.com/operator-framework/operator-sdk/issues/784", "https://github.com/operator-framework/operator-sdk/issues/1643"]
    ask: [leases, -n, old]
    verdict: at-risk
    exit: 0
    findings: [lease-missing: at-risk]
    absent: [lease-holder-gone, lease-stale]
    document:
      /findings/1/message: "csi-nfs-controller (csi-provisioner) elects by Endpoints, not by a lease, so its leader is unknown"
      /missing: [{name: nfs-csi-gpustack-ai, namespace: old, component: deployment/csi-nfs-controller, lock: Endpoints}]
      /leases/1/name: external-resizer-nfs-csi-gpustack-ai
      /withoutElection: [deployment/csi-s3-controller]
  placement distinguishes an election without a Lease from a missing leader:
    ask: [placement, -n, old]
    verdict: at-risk
    exit: 0
    document:
      /components/1/elections/0/state: no-lease
      /components/1/elections/1/state: held
      /components/2/elects: false
  a holder that matches no pod or node is not guessed:
    ask: [leases, -n, odd]
    verdict: at-risk
    exit: 0
    findings: [lease-holder-gone: at-risk]
    document:
      /leases/0/holderIdentity: "hostname-n1-7f3c"
      /leases/0/holder: null
      /leases/0/holderUnknown: "no pod or node fits the holder \"hostname-n1-7f3c\""
      /leases/1/name: other
      /leases/1/component: null
      /leases/1/holder: null
      /leases/1/successors: []
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: old}, spec: {holderIdentity: worker-1-0_1, leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: external-resizer-nfs-csi-gpustack-ai, namespace: old}, spec: {holderIdentity: csi-nfs-controller-1-0, leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: odd}, spec: {holderIdentity: hostname-n1-7f3c, leaseDurationSeconds: 15}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: other, namespace: odd}, spec: {holderIdentity: 0f6e2a1c-6b1f-4d0b-9b0a-3d5c1a2b3c4d, leaseDurationSeconds: 15}}
