# A PDB whose last change the disruption controller has not processed. No recording catches that moment.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 2}
spec: {minAvailable: 0, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1}
---
apiVersion: v1
kind: Pod
metadata: {name: web-0, namespace: app, labels: {app: web}}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
