# Argo CD 2 marks only with a label that charts set, too. Its field manager confirms that.
nodes: [n1, n2]
run:
  app/web:
    on: [n1, n2]
    container: {name: main, image: 'app:1'}
    object: {metadata: {labels: {app.kubernetes.io/instance: app}, managedFields: [{manager: argocd-controller, operation: Update}]}}
  app/api:
    on: [n1, n2]
    container: {name: main, image: 'app:1'}
    object: {metadata: {labels: {app.kubernetes.io/instance: app}, managedFields: [{manager: argocd-controller, operation: Update}]}}
cases:
  a renamed Deployment is pruned:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-label-renames.yaml]
    verdict: at-risk
    exit: 1
    saved: true
    findings: [change-deletes]
    shows: [Deployment api]
  one manifest is a part:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-label-part.yaml]
    verdict: safe
    exit: 0
    saved: true
