# With label tracking, Argo CD's chart sets argocd.argoproj.io/instance. Self-healing reverts a temporary scale-up.
nodes: [n1, n2, n3]
run: {app/web: {on: [n1, n2], object: {metadata: {labels: {argocd.argoproj.io/instance: shop}}}}}
cases:
  the cure names Argo CD:
    ask: [n1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [{pdb-blocks-drain: unsafe}]
    shows: [Argo CD undoes it]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, labels: {argocd.argoproj.io/instance: shop}}
spec: {selector: {matchLabels: {app: web}}, minAvailable: 2}
