# A PDB allows the eviction of one of two pods, either the leader or the other one.
nodes: [n1]
run:
  app/web: {on: [n1, n1]}
cases:
  the evicted pod may be the leader:
    ask: [n1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [leader-without-standby]
    document: {/leaders/0/holder: web-1-1, /evictions/0/action: evict, /evictions/0/round: 1, /evictions/1/action: stuck}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: lead, namespace: app}
spec: {holderIdentity: web-1-1, leaseDurationSeconds: 15, renewTime: "2026-01-01T10:00:00.000000Z"}
---
# A node lease, as in every full capture. It does not distinguish the pods.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: n1, namespace: kube-node-lease}
spec: {holderIdentity: n1, leaseDurationSeconds: 40, renewTime: "2026-01-01T10:00:00.000000Z"}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
