# The Application was not read, but its ConfigMap has the mark.
nodes: [n1, n2]
run:
  app/web:
    on: [n1, n2]
    container: {name: main, image: 'app:1', envFrom: [{configMapRef: {name: config-1}}, {secretRef: {name: keys}}, {secretRef: {name: from-vault}}]}
    object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'app:apps/Deployment:app/web'}}}
cases:
  it is pruned:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-drops-config.yaml]
    verdict: at-risk
    exit: 1
    saved: true
    findings: [change-deletes]
    shows: [ConfigMap config-1]
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: config-1, namespace: app, annotations: {argocd.argoproj.io/tracking-id: 'app:/ConfigMap:app/config-1'}},
  data: {A: '1'}}
