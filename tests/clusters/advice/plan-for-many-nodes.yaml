nodes: [n1, n2, n3, n4, n5, n6, n7, n8, n9, n10, n11, n12, n13, n14, n15, n16, n17, n18, n19, n20, n21, n22, n23, n24, n25, n26, n27, n28, n29, n30, n31, n32, n33, n34]
run:
  app/web: {on: [n1, n2]}
cases:
  a plan of many consecutive drains is not certain:
    ask: [n1, n2, n3, n4, n5, n6, n7, n8, n9, n10, n11, n12, n13, n14, n15, n16, n17, n18, n19, n20, n21, n22, n23, n24, n25, n26, n27, n28, n29, n30, n31, n32, n33, n34]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document:
      /ways/0/steps: [drain one node at a time]
      /ways/0/certainty: possible
      /headline/todo: "drain one node at a time. With the plan, nothing goes down. This is not certain, so check again right before you drain."
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
