nodes: [n1, n2]
run:
  app/web:
    on: [n1, n2]
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
cases:
  the fix does not add a replica that fits on no node:
    ask: [pdb, -A]
    verdict: unsafe
    exit: 0
    document: {/findings/0/remedy/text: "let PDB web allow one eviction"}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 2}
