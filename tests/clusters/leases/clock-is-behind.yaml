# The clock of n2 is three minutes behind. Nothing shows that the controller manager works.
nodes: [n1, n2, n3]
run:
  running/operator: {on: [n2, n3]}
  stopped/operator: {on: [n2, n3]}
cases:
  a leader on that node may have frozen:
    ask: [leases, -n, running]
    verdict: at-risk
    exit: 0
    findings: [lease-stale: at-risk, clock-skewed: info]
    shows: [operator may have no leader, clock]
  a lease that is older than the heartbeat has expired:
    {ask: [leases, -n, stopped], verdict: at-risk, exit: 0, findings: [lease-stale], shows: [operator has no leader]}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n1, namespace: kube-node-lease},
 spec: {holderIdentity: n1, leaseDurationSeconds: 40, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n2, namespace: kube-node-lease},
 spec: {holderIdentity: n2, leaseDurationSeconds: 40, renewTime: '2026-03-02T09:57:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n3, namespace: kube-node-lease},
 spec: {holderIdentity: n3, leaseDurationSeconds: 40, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: operator, namespace: running},
 spec: {holderIdentity: operator-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:56:59Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: operator, namespace: stopped},
 spec: {holderIdentity: operator-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:30:00Z'}}
