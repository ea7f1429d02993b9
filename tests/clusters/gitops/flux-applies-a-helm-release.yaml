# The live HelmRelease has a default of its schema.
nodes: [n1, n2]
run:
  app/web:
    on: [n1, n2]
    container: {name: main, image: 'app:1'}
    object: {metadata: {labels: {kustomize.toolkit.fluxcd.io/name: app, kustomize.toolkit.fluxcd.io/namespace: flux-system}, managedFields: [{manager: kustomize-controller,
            operation: Apply, apiVersion: apps/v1, fieldsV1: {'f:spec': {'f:selector': {}, 'f:replicas': {}, 'f:template': {}}}}]}, spec: {strategy: {type: RollingUpdate,
          rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}}}
cases:
  an unchanged release passes:
    ask: [rollout-preflight, --with, tests/clusters/with/flux-same-release.yaml]
    verdict: safe
    exit: 0
    saved: true
  a lost value is a change:
    ask: [rollout-preflight, --with, tests/clusters/with/flux-release-loses-value.yaml]
    verdict: at-risk
    exit: 1
    saved: true
    findings: [change-not-simulated]
  an omitted release is pruned:
    ask: [rollout-preflight, --with, tests/clusters/with/flux-drops-release.yaml]
    verdict: at-risk
    exit: 1
    saved: true
    findings: [change-deletes]
    shows: [HelmRelease cache]
  Recreate conflicts with the defaulted rolling update:
    ask: [rollout-preflight, --with, tests/clusters/with/flux-recreate.yaml]
    verdict: unsafe
    exit: 1
    saved: true
    findings: [rollout-rejected]
---
{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: cache, namespace: app, labels: {kustomize.toolkit.fluxcd.io/name: app, kustomize.toolkit.fluxcd.io/namespace: flux-system}},
  spec: {chart: {spec: {chart: cache, reconcileStrategy: ChartVersion}}, values: {size: 2}}}
