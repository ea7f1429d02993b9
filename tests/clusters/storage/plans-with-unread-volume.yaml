# A PDB blocks the only replica, whose claim was not captured.
nodes: [n1, n2]
run:
  app/web: {on: [n1], spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}
cases:
  the plan reports its worst-case downtime as possible, not certain:
    ask: [n1]
    without: [PersistentVolumeClaim, PersistentVolume]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document: {/ways/0/downtime: ["deployment web (app) may have no Ready pod until you uncordon the node, or even longer"]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {currentHealthy: 1, desiredHealthy: 1, expectedPods: 1, disruptionsAllowed: 0}
