nodes: [n1, n2, n3, n4]
run:
  up/web: {on: [n1, n2, n3]}
  down/web: {on: [n2, n3, n4]}
cases:
  minAvailable 50% of three replicas rounds up to two:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, absent: [pdb-blocks-drain]}
  minAvailable 90% of three replicas rounds up to three:
    {ask: [n4], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain: unsafe]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: up}
spec: {minAvailable: 50%, selector: {matchLabels: {app: web}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: down}
spec: {minAvailable: 90%, selector: {matchLabels: {app: web}}}
