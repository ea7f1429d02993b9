nodes: [n1, n2]
run:
  app/web: {on: [n1]}
cases:
  a PDB that requires all replicas never allows an eviction:
    {ask: [pdb, -A], verdict: unsafe, exit: 0, findings: [pdb-never-allows: unsafe], document: {/budgets/0/canEverAllow: false}}
  an accepted hang leaves the drain of the next node unknown:
    {ask: [n1, n2, "--accept=pdb-blocks-drain,single-replica"], verdict: unknown, outcome: hangs, exit: 3, notAssessed: [what draining n2 does]}
  an accepted hang on the last node leaves nothing unknown:
    {ask: [n2, n1, "--accept=pdb-blocks-drain,single-replica"], verdict: safe, outcome: hangs, exit: 0, absent: [not-assessed]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
