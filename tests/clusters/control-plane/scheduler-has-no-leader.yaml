# No pod runs either controller. The controller manager's lease expired before web was created.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  shop/web: {on: [n1, n2], startup: 10}
cases:
  leases opens with the scheduler:
    {ask: [leases, -A], verdict: unsafe, exit: 0, findings: [lease-stale: unsafe, lease-stale: info], opens: [kube-scheduler has no leader]}
  so does a drain that needs a new pod:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [lease-stale], opens: [kube-scheduler has no leader]}
  and a rollout:
    {ask: [rollout-preflight, -A], verdict: at-risk, exit: 1, findings: [lease-stale]}
  and a node failure:
    {ask: [node-failure, n1], verdict: at-risk, exit: 1, findings: [lease-stale]}
  the audit is unsafe:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [lease-stale: unsafe]}
  an empty node needs no scheduler:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: kube-scheduler, namespace: kube-system},
  spec: {holderIdentity: n1_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:28:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: kube-controller-manager, namespace: kube-system},
  spec: {holderIdentity: master_1, leaseDurationSeconds: 15, renewTime: '2025-06-01T08:00:00Z'}}
