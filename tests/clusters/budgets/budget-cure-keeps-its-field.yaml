# If a patch swapped minAvailable for maxUnavailable, the owner's next apply would set both, which the API server rejects.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1]
    object:
      metadata: {annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: app}, labels: {app.kubernetes.io/managed-by: Helm}}
cases:
  the patch keeps minAvailable:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [{pdb-blocks-drain: unsafe}]
    shows: ['"minAvailable":0']
    hides: ['"minAvailable":null']
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: web
  namespace: app
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: app}
spec: {selector: {matchLabels: {app: web}}, minAvailable: 1}
