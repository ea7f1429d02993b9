# Three applications: `shop` is synced by hand, `legacy` is tracked by label and does not prune, and Flux applies `tools`.
nodes: [n1, n2]
run:
  shop/web:
    on: [n1, n2]
    object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'shop:apps/Deployment:shop/web'}}}
  legacy/api:
    on: [n1, n2]
    object: {metadata: {labels: {app.kubernetes.io/instance: legacy}}}
  legacy/cron:
    on: [n1, n2]
    object: {metadata: {labels: {app.kubernetes.io/instance: legacy}}}
  tools/kept:
    on: [n1, n2]
    object:
      metadata:
        labels: {kustomize.toolkit.fluxcd.io/name: tools, kustomize.toolkit.fluxcd.io/namespace: flux-system}
        annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}
  tools/dropped:
    on: [n1, n2]
    object: {metadata: {labels: {kustomize.toolkit.fluxcd.io/name: tools, kustomize.toolkit.fluxcd.io/namespace: flux-system}}}
cases:
  a Job needs an account of a later wave:
    ask: [rollout-preflight, --with, tests/clusters/with/gitops-waves.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}, {change-deletes: at-risk}]
    shows: ['it is in wave -1, and needs ServiceAccount migrator of wave 0', 'no pod of wave -1 uses it', Application shop prunes]
  the label finds the Application and its options:
    ask: [rollout-preflight, --with, tests/clusters/with/gitops-label-tracking.yaml]
    verdict: at-risk
    exit: 1
    findings: [{replicas-lowered: at-risk}]
    absent: [change-deletes, not-assessed]
  an unread Kustomization prunes what is not spared:
    ask: [rollout-preflight, --with, tests/clusters/with/gitops-helm-release.yaml]
    verdict: at-risk
    exit: 1
    findings: [{change-deletes: at-risk}, {change-not-simulated: at-risk}]
    shows: [deletes Deployment dropped, Kustomization tools prunes, HelmRelease cache changes]
    hides: [Deployment kept]
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: late}, provisioner: disk.example.com, volumeBindingMode: WaitForFirstConsumer}
---
{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop, namespace: argocd}, spec: {destination: {namespace: shop}}}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: legacy, namespace: argocd}
spec: {syncPolicy: {automated: {}, syncOptions: [Replace=true]}}
status:
  resources:
    - {group: apps, version: v1, kind: Deployment, namespace: legacy, name: api}
    - {group: apps, version: v1, kind: Deployment, namespace: legacy, name: cron}
