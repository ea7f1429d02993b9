nodes: [n1, n2, n3, n4]
run:
  app/web: {on: [n1, n2, n3]}
cases:
  maxUnavailable 10% of three replicas rounds up to one:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, absent: [pdb-blocks-drain]}
  without Deployments, the replica count is inferred from the pods:
    {ask: [n1], without: [Deployment], verdict: safe, outcome: finishes, exit: 0, assumed: [deployments]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {maxUnavailable: 10%, selector: {matchLabels: {app: web}}}
status: {disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
