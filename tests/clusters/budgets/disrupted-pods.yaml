nodes: [n1, n2, n3, n4]
run:
  app/web: {on: [n1, n2, n3]}
cases:
  a pod in disruptedPods counts as unhealthy for up to two minutes:
    {ask: [n1], verdict: at-risk, outcome: hangs, exit: 1, findings: [pdb-blocks-drain: at-risk], document: {/drain/certainty: possible}}
  "--disable-eviction bypasses a PDB that a disrupted pod has exhausted":
    {ask: [n1, --disable-eviction], verdict: at-risk, outcome: finishes, exit: 1, findings: [eviction-bypasses-budget]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
status:
  observedGeneration: 1
  disruptionsAllowed: 0
  currentHealthy: 2
  desiredHealthy: 2
  expectedPods: 3
  disruptedPods: {web-1-2: "2026-11-30T12:00:00Z"}
