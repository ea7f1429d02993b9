# A PDB whose only allowed disruption is used by a pod that stays Terminating.
nodes: [n1, n2]
run:
  app/held: {on: [n1, n1, n2], spec: {nodeSelector: {none: here}}, pod: {metadata: {finalizers: [example.com/backup]}}}
cases:
  a Terminating pod does not count as healthy for its PDB:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain: unsafe, finalizer-holds-pod: at-risk]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: held, namespace: app}
spec: {minAvailable: 2, selector: {matchLabels: {app: held}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
