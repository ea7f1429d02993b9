# Snapshots record only Reloader's default annotations.
nodes: [n1, n2]
run:
  app/books: {on: [n1], container: {envFrom: [{configMapRef: {name: read}}]}}
  infra/reloader: {on: [n2], container: {image: 'stakater/reloader:1', args: [--auto-annotation=example.com/reload]}}
cases:
  a ConfigMap changes:
    ask: [rollout-preflight, --with, tests/clusters/with/reloader-read.yaml]
    verdict: unknown
    exit: 3
    notAssessed: [which workloads Reloader restarts]
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: read, namespace: app}, data: {mode: old}}
