nodes: [n1, n2, n3]
run:
  db/pg:
    kind: Pod
    owner: postgresql.cnpg.io/v1/Cluster
    on: [n1, n2, n3]
    selector: {cnpg.io/cluster: pg, cnpg.io/instanceRole: replica}
    each: [{spec: {nodeName: '', nodeSelector: {disk: lost}}, status: {phase: Pending, conditions: []}}, {}, {metadata: {labels: {cnpg.io/instanceRole: primary}}}]
  db/cnpg: {on: [n3], container: {image: cloudnative-pg/cloudnative-pg}}
cases:
  the plan has an undo:
    ask: [drain-preflight, n2]
    verdict: unsafe
    exit: 1
    findings: [pdb-blocks-drain]
    outcome: hangs
    shows: ['"enablePDB":false', '"enablePDB":true']
    hides: ['To do: or']
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pg, namespace: db, ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pg, controller: true}]}
spec: {minAvailable: 1, selector: {matchLabels: {cnpg.io/cluster: pg, cnpg.io/instanceRole: replica}}}
status: {currentHealthy: 1, desiredHealthy: 1, expectedPods: 2, disruptionsAllowed: 0}
