# Only the Application shows that the ConfigMap and the Secret `keys` are its own.
nodes: [n1, n2]
namespaces: [argocd]
run:
  app/web:
    on: [n1, n2]
    container: {name: main, image: 'app:1', envFrom: [{configMapRef: {name: config-1}}, {secretRef: {name: keys}}, {secretRef: {name: from-vault}}]}
    object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'app:apps/Deployment:app/web'}}}
cases:
  a Secret of another owner stays:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-unchanged.yaml]
    verdict: safe
    exit: 0
    saved: true
  a ConfigMap in use is pruned:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-drops-config.yaml]
    verdict: at-risk
    exit: 1
    saved: true
    findings: [change-deletes]
    shows: [ConfigMap config-1]
  a renamed Secret is pruned:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-renames-secret.yaml]
    verdict: at-risk
    exit: 1
    saved: true
    findings: [change-deletes]
    shows: [Secret keys]
  manifests without any Secret leave that open:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-without-secrets.yaml]
    verdict: unknown
    exit: 3
    saved: true
    notAssessed: [Secret keys]
  a hook needs a generated ConfigMap:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-hook-needs-config.yaml]
    verdict: unsafe
    exit: 1
    saved: true
    findings: [rollout-stalls]
    shows: [created only after the hook]
  ignored replicas stay:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-ignored-replicas.yaml]
    verdict: safe
    exit: 0
    saved: true
    absent: [replicas-lowered]
  an unknown field is not rejected:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-unknown-field.yaml]
    verdict: at-risk
    exit: 1
    saved: true
    findings: [change-not-simulated]
    absent: [rollout-rejected]
  a stall names no flag of Helm:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-stalls.yaml]
    verdict: unsafe
    exit: 1
    saved: true
    findings: [rollout-stalls]
    hides: [--wait]
  a new application creates its namespace:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-new-application.yaml]
    verdict: safe
    exit: 0
    saved: true
  a new child in an empty namespace passes:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-new-child.yaml]
    verdict: safe
    exit: 0
    saved: true
    shows: [the new Application child]
  a new child among running pods needs a review:
    ask: [rollout-preflight, --with, tests/clusters/with/argo-new-child-among-pods.yaml]
    verdict: at-risk
    exit: 1
    saved: true
    findings: [change-not-simulated]
    shows: [child is new]
    hides: [argocd app manifests]
---
{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: app, namespace: argocd}, spec: {destination: {namespace: app}, syncPolicy: {automated: {
        prune: true}, syncOptions: [RespectIgnoreDifferences=true]}, ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [/spec/replicas]}]},
  status: {resources: [{group: apps, version: v1, kind: Deployment, namespace: app, name: web}, {group: '', version: v1, kind: ConfigMap, namespace: app,
        name: config-1}, {group: '', version: v1, kind: Secret, namespace: app, name: keys}]}}
---
{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: blog, namespace: argocd}, spec: {destination: {namespace: blog}, syncPolicy: {automated: {
        prune: true}, syncOptions: [CreateNamespace=true]}}, status: {resources: []}}
