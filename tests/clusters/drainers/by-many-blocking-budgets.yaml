nodes: [n1, n2, n3, n4, n5, n6, n7, n8, n9, n10, n11, n12]
run:
  app/db-1: {on: [n1]}
  app/db-2: {on: [n2]}
  app/db-3: {on: [n3]}
  app/db-4: {on: [n4]}
  app/db-5: {on: [n5]}
  app/db-6: {on: [n6]}
  app/db-7: {on: [n7]}
  app/db-8: {on: [n8]}
  app/db-9: {on: [n9]}
  app/db-10: {on: [n10]}
  app/db-11: {on: [n11]}
  app/db-12: {on: [n12]}
cases:
  one plan covers many single-replica databases that PDBs block:
    ask: [drain-plan, --by, eks]
    verdict: unsafe
    outcome: fails
    exit: 1
    document: {/done: {least: 0, most: 0}, /ways/0/outcome: finishes, /noWayOut/0: "db-1: it runs one replica, and nothing shows that it tolerates two"}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-1, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-1}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-2, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-2}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-3, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-3}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-4, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-4}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-5, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-5}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-6, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-6}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-7, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-7}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-8, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-8}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-9, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-9}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-10, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-10}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-11, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-11}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db-12, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db-12}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
