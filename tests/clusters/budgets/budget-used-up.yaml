nodes: [n1, n2]
run:
  app/web: {on: [n1, n2], unready: true}
cases:
  an exhausted PDB can allow an eviction later:
    {ask: [pdb, -A], verdict: at-risk, exit: 0, findings: [pdb-holds-pods], absent: [pdb-never-allows], document: {/budgets/0/canEverAllow: true, /budgets/0/allowedNow: 0}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 1, expectedPods: 2}
