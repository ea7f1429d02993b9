# A PDB selects one of two replicas, by a label that the other lacks.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n1], each: [{metadata: {labels: {app: web, kept: "yes"}}}, {}]}
cases:
  the patch counts the extra replica, which the PDB does not select:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], shows: ['"/spec/maxUnavailable","value":3']}
  only the replica that the PDB selects is stuck:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, document: {/evictions/0/pod: web-1-0, /evictions/0/action: stuck, /evictions/1/action: evict}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: kept, namespace: app, generation: 1}
spec: {maxUnavailable: 0, selector: {matchLabels: {kept: "yes"}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
