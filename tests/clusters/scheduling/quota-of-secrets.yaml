# Helm stores each revision of a release in a new Secret.
nodes: [n1, n2]
run:
  shop/web: {on: [n1, n2], container: {name: web, image: 'example.com/web:1'}}
cases:
  the upgrade may fail:
    ask: [rollout-preflight, --with, tests/clusters/with/release-without-workloads.txt]
    verdict: at-risk
    exit: 1
    findings: [rollout-rejected: at-risk]
    shows: [quota objects]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: objects, namespace: shop}
spec: {hard: &full {secrets: '3'}}
status: {hard: *full, used: *full}
