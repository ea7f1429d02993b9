# The controllers that set readiness gates can run only on the nodes that they are on.
nodes: [n1, n2, n3, spare]
run:
  system/aws-load-balancer-controller: {on: [n1], spec: {nodeSelector: {kubernetes.io/hostname: n1}}}
  system/kruise-controller-manager: {on: [n2], spec: {nodeSelector: {kubernetes.io/hostname: n2}}}
  app/web: {on: [n1, n1], spec: {readinessGates: [{conditionType: target-health.elbv2.k8s.aws/web}]}}
  app/game: {on: [n2], spec: {readinessGates: [{conditionType: KruisePodReady}]}}
  app/shop: {on: [n3, n3], spec: {readinessGates: [{conditionType: target-health.elbv2.k8s.aws/web}]}}
cases:
  the first replacement is not Ready, so the PDB keeps the second pod:
    ask: [n1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain: unsafe, replica-never-ready]
  without a PDB the workload is down until the uncordon:
    ask: [n2]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [replica-never-ready: unsafe]
    document:
      /losses/0/name: game
      /losses/0/after/most: 0
      /losses/0/afterUncordon/least: 1
  the drain is safe if the gate's controller stays on another node:
    ask: [n3]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [replica-never-ready]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {currentHealthy: 2, desiredHealthy: 1, expectedPods: 2, disruptionsAllowed: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shop, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: shop}}}
status: {currentHealthy: 2, desiredHealthy: 1, expectedPods: 2, disruptionsAllowed: 1}
