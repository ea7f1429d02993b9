# A changed template in a namespace whose pods meet the baseline.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n2], container: {image: 'web:1'}}
cases:
  a safe sysctl is allowed:
    ask: [rollout-preflight, --with, tests/clusters/with/baseline-sysctl.yaml]
    verdict: safe
    exit: 0
  an AppArmor annotation is refused:
    ask: [rollout-preflight, --with, tests/clusters/with/baseline-annotation.yaml]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls]
    shows: [Pod Security]
---
{apiVersion: v1, kind: Namespace, metadata: {name: app, labels: {pod-security.kubernetes.io/enforce: baseline}}}
