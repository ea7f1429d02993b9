# Another node is empty. Only the GitOps controller prevents a temporary scale-up, so a new node would not help.
nodes: [n1, n2, n3]
run: {app/web: {on: [n1, n2], object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:app/web'}}}}}
cases:
  the to-do is a change in git:
    ask: [n1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [{pdb-blocks-drain: unsafe}]
    hides: [add or free a node]
    shows: [Set that in git]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, annotations: {argocd.argoproj.io/tracking-id: 'shop:policy/PodDisruptionBudget:app/web'}}
spec: {selector: {matchLabels: {app: web}}, minAvailable: 2}
