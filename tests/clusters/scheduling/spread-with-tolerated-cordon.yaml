# Replicas that tolerate the cordon and have a required spread constraint. The drained node accepts a replacement after another replica has
# left it.
nodes: [n1, n2]
run:
  app/web:
    on: [n1, n2, n1]
    labels: {app: web}
    spec:
      tolerations: [{operator: Exists}]
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]
cases:
  a replacement may be scheduled on the drained node or on the other one:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-returns: at-risk]
    document: {/evictions/0/replacement/nodes: [n1, n2]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
status: {disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
