# The only pod of a controller holds its lease.
nodes: [n1, n2, n3]
run: {dev/web-controller: {on: [n1]}}
cases:
  a leader without a standby is a risk:
    ask: [leases, -A]
    verdict: at-risk
    exit: 0
    findings: [{leader-without-standby: at-risk}]
    shows: ['If n1 fails, web-controller has no leader']
    hides: [Nothing was checked]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: web-lock, namespace: dev}
spec:
  holderIdentity: web-controller-1-0_0b5c7a52-6c1e-4c53-9f0a-3c1d2e4f5a6b
  leaseDurationSeconds: 15
  renewTime: '2026-01-05T10:00:00.000000Z'
  leaseTransitions: 0
