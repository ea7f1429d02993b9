# The clock of n4 is five minutes ahead. The other heartbeats and both leases agree.
nodes: [n1, n2, n3, n4]
run:
  shop/web: {on: [n1, n2]}
cases:
  the scheduler and the controller manager work:
    ask: [n2]
    verdict: safe
    outcome: finishes
    exit: 0
    findings: [clock-skewed: info]
    absent: [lease-stale]
    shows: [The clock of n4 is 5 min ahead, frozen]
  a capture without Nodes has the same note:
    {ask: [leases, -A], without: [Node], verdict: unknown, exit: 3, findings: [clock-skewed: info], absent: [lease-stale]}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n1, namespace: kube-node-lease},
 spec: {holderIdentity: n1, leaseDurationSeconds: 40, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n2, namespace: kube-node-lease},
 spec: {holderIdentity: n2, leaseDurationSeconds: 40, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n3, namespace: kube-node-lease},
 spec: {holderIdentity: n3, leaseDurationSeconds: 40, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n4, namespace: kube-node-lease},
 spec: {holderIdentity: n4, leaseDurationSeconds: 40, renewTime: '2026-03-02T10:05:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: kube-scheduler, namespace: kube-system},
 spec: {holderIdentity: master_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: kube-controller-manager, namespace: kube-system},
 spec: {holderIdentity: master_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59Z'}}
