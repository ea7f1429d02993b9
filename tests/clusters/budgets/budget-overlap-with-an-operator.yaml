# The operator would create its PDB again, so the other PDB must go.
nodes: [n1, n2, n3]
run: {dev/web: {on: [n1, n2], budget: {maxUnavailable: 1}}}
cases:
  the cure keeps the operator's PDB:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [{pdb-overlap: unsafe}]
    hides: [delete pdb web-managed]
    shows: [kubectl delete pdb web -n dev]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web-managed, namespace: dev, ownerReferences: [{apiVersion: example.com/v1, kind: Site, name: web, controller: true, uid: ''}]}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
