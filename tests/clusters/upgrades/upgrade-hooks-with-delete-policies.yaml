# Helm deletes a hook before it creates it again, unless the hook names other policies. Then the old one is in the way.
# Source: helm/helm pkg/action/hooks.go.
nodes: [n1, n2]
run:
  shop/web: {on: [n1, n2], spec: {containers: [{name: main, image: "app:1"}]}}
  shop/hooked: {on: [n1, n2], spec: {containers: [{name: main, image: "app:1"}]}, object: {metadata: {annotations: {helm.sh/hook: "post-install,post-upgrade"}}}}
claims:
  shop/backup: {persistentVolumeReclaimPolicy: Delete}
cases:
  a claim is a hook:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-claim-is-a-hook.yaml]
    verdict: unsafe
    exit: 1
    findings: [{change-deletes: unsafe}]
    shows: ["Helm deletes claim backup, and creates it again as a hook"]
  a Deployment is a hook:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-deployment-is-a-hook.yaml]
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    shows: [hooked has no Ready pod]
  the Job of a failed attempt is left over:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/helm-hook-is-left-over.yaml]
    verdict: at-risk
    exit: 1
    findings: [{rollout-rejected: at-risk}]
    shows: [Job migrate already exists]
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, namespace: shop, annotations: {helm.sh/hook: pre-upgrade}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "app:1"}]}}}
