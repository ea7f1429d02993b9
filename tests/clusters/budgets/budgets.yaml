nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2]}
cases:
  a PDB with a stale status is evaluated from its pods and reported as at-risk:
    {reports: ["https://github.com/kubernetes/kubernetes/issues/35324"], ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [pdb-stale: at-risk], absent: [pdb-blocks-drain]}
  an accepted finding does not count for the verdict:
    {ask: [n1, --accept, pdb-stale], verdict: safe, outcome: finishes, exit: 0, findings: [pdb-stale: at-risk], document: {/findings/0/accepted: true}}
  "--accept does not match an object in another namespace":
    {ask: [n1, --accept, pdb-stale=other/web], verdict: at-risk, outcome: finishes, exit: 1, findings: [pdb-stale: at-risk]}
  "--accept matches an object by namespace and name":
    {ask: [n1, --accept, pdb-stale=app/web], verdict: safe, outcome: finishes, exit: 0}
  an at-risk verdict passes --fail-on unsafe:
    {ask: [n1, --fail-on, unsafe], verdict: at-risk, outcome: finishes, exit: 0, findings: [pdb-stale: at-risk]}
  "--disable-eviction ignores a stale status, and one deletion is within the PDB":
    {ask: [n1, --disable-eviction], verdict: safe, outcome: finishes, exit: 0, absent: [pdb-stale, eviction-bypasses-budget]}
  two deletions with --disable-eviction exceed the PDB:
    {ask: [n1, n2, --disable-eviction], verdict: at-risk, outcome: finishes, exit: 1, findings: [eviction-bypasses-budget: at-risk]}
  with evictions, the PDB makes the second pod wait for the first replacement:
    {ask: [n1, n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [pdb-stale: at-risk], absent: [eviction-bypasses-budget, single-replica]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 3}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 2, disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 2}
