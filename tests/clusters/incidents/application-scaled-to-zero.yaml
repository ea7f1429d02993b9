nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  shop/billing: {on: []}
  shop/web: {on: [n1, n2]}
cases:
  its PDB and its lease hold nothing up:
    ask: [verify]
    verdict: safe
    exit: 0
    absent: [workload-down, lease-stale, pdb-holds-pods]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: billing, namespace: shop}
spec: {minAvailable: 1, selector: {matchLabels: {app: billing}}}
status: {expectedPods: 2, currentHealthy: 0, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: billing, namespace: shop}
spec: {holderIdentity: 'billing-5d8f7c-bbbbb_1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:00:00Z'}
