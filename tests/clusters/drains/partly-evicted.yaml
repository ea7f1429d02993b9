# A drain that hangs after it has evicted some of a workload's pods.
nodes: [n1, n2]
run:
  app/held: {on: [n1, n1], spec: {nodeSelector: {kubernetes.io/hostname: n1}}}
cases:
  the count after the uncordon includes the pods that were not evicted:
    ask: [n1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document:
      /losses/0/after: {least: 1, most: 1}
      /losses/0/afterUncordon: {least: 2, most: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: held, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: held}}}
status: {disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
