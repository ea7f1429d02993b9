# With only the wide PDB, both pods of web could be evicted together.
nodes: [n1, n2, n3]
run:
  shop/web: {on: [n1, n2], budget: {minAvailable: 1}}
  shop/api: {on: [n1, n2, n3]}
cases:
  neither PDB is deleted:
    {ask: [pdb], verdict: unsafe, exit: 0, findings: [pdb-overlap], shows: [narrow their selectors], hides: [delete pdb]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: everything, namespace: shop}
spec: {minAvailable: 1, selector: {}}
