# Healthy PDBs, which cause no findings.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2, n3]}
  app/idle: {on: []}
cases:
  healthy PDBs cause no findings:
    reports: ["https://github.com/HolmesGPT/holmesgpt/pull/2361"]
    ask: [pdb, -A, --fail-on, at-risk]
    verdict: safe
    exit: 0
    absent: [pdb-never-allows, pdb-status-uncomputable, pdb-overlap, pdb-stale, pdb-selects-nothing, pdb-selects-others, hpa-budget, pdb-missing]
    document:
      /budgets/1/why: "3 healthy, 2 required: allows 1 now"
      /pods/0/budgets: [web]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {selector: {matchLabels: {app: web}}, minAvailable: 2}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: app}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 3, maxReplicas: 5}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: idle, namespace: app, generation: 1}
spec: {selector: {matchLabels: {app: idle}}, minAvailable: 1}
status: {observedGeneration: 1}
