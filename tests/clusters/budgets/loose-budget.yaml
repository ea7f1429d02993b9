# A PDB that allows both replicas to be evicted together, without waiting for a replacement.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2]}
cases:
  the PDB allows an outage, and no second PDB is advised:
    {ask: [n1, n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], document: {/losses/0/lowest: 0}, hides: [add a PDB]}
  drain-plan puts the nodes of the two replicas in separate steps:
    {ask: [drain-plan, n1, n2, --max-unavailable, "2"], verdict: safe, exit: 0, document: {/steps/0/nodes: [n1], /steps/1/nodes: [n2]}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {maxUnavailable: 2, selector: {matchLabels: {app: web}}}
status: {disruptionsAllowed: 2, currentHealthy: 2, desiredHealthy: 0, expectedPods: 2}
