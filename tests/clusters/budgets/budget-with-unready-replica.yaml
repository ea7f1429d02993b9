# A replica on another node is not Ready, so the PDB allows no eviction. No replacement is involved.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2, n3]
    each: [{}, {}, {status: {conditions: [{type: Ready, status: "False"}]}}]
cases:
  the finding names the unready replica as the cause:
    ask: [n1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain: unsafe]
    document: {/findings/0/message: PDB web (maxUnavailable 1) allows no eviction until more of its pods are Ready}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
status: {disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 3}
