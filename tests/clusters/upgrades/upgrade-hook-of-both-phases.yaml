# Helm creates a hook in every phase that it names, and deletes it after each. GPUStack's operator
# chart runs its migration Jobs under such a ServiceAccount.
# Source: helm/helm pkg/action/hooks.go.
nodes: [n1, n2]
run:
  shop/web: {on: [n1, n2], spec: {containers: [{name: main, image: "app:1"}]}}
cases:
  the ServiceAccount is a hook of both phases:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/hook-account-of-both-phases.yaml]
    verdict: safe
    exit: 0
    absent: [rollout-stalls]
  the ServiceAccount is a hook of the first phase only:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/hook-account-of-the-first-phase.yaml]
    verdict: unsafe
    exit: 1
    findings: [{rollout-stalls: unsafe}]
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: shop}}
