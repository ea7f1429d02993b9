# Reloader restarts an annotated workload when a ConfigMap that it reads changes.
nodes: [n1, n2]
run:
  app/books:
    on: [n1]
    container: {envFrom: [{configMapRef: {name: read}}]}
    object: {metadata: {annotations: {reloader.stakater.com/auto: 'true'}}, spec: {strategy: {type: Recreate}}}
  infra/reloader: {on: [n2], container: {image: 'stakater/reloader:1'}}
cases:
  its ConfigMap changes:
    ask: [rollout-preflight, --with, tests/clusters/with/reloader-read.yaml]
    verdict: at-risk
    exit: 1
    findings: [single-replica]
    shows: [Reloader restarts books]
  another ConfigMap changes:
    ask: [rollout-preflight, --with, tests/clusters/with/reloader-other.yaml]
    verdict: safe
    exit: 0
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: read, namespace: app}, data: {mode: old}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: other, namespace: app}, data: {mode: old}}
