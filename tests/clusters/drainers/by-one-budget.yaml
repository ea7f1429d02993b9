nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2]}
cases:
  one change fixes a PDB that blocks several nodes:
    ask: [drain-plan, n1, n2, --by, eks]
    verdict: unsafe
    outcome: fails
    exit: 1
    document:
      /steps/0/outcome: hangs
      /steps/1/outcome: hangs
      /ways/0/outcome: finishes
      /ways/0/before/0: kubectl scale deployment/web -n app --replicas=3 --current-replicas=2
      /ways/0/after: [kubectl scale deployment/web -n app --replicas=2 --current-replicas=3]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 2}
