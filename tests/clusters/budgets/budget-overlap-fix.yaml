nodes: [n1, n2, n3, n4]
run:
  broad/web: {on: [n1, n4]}
  broad/db: {on: [n4, n4]}
  strict/web: {on: [n2, n4]}
  strict/db: {on: [n4, n4]}
cases:
  of a wide and a narrow PDB, the fix deletes neither:
    ask: [n1]
    verdict: unsafe
    outcome: fails
    exit: 1
    document: {/findings/0/remedy/command: null}
  a wide PDB that never allows an eviction stays, because it protects other pods:
    ask: [n2]
    verdict: unsafe
    outcome: fails
    exit: 1
    document: {/findings/0/remedy/text: "narrow their selectors, so that each pod has one PDB"}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: broad, generation: 1}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: whole, namespace: broad, generation: 1}
spec: {maxUnavailable: 1, selector: {}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 4, desiredHealthy: 3, expectedPods: 4}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: strict, generation: 1}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: all, namespace: strict, generation: 1}
spec: {maxUnavailable: 0, selector: {}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 4, desiredHealthy: 4, expectedPods: 4}
