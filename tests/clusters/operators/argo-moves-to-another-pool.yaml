# The sync removes the old key of the node selector.
nodes: [n1, n2, n3, n4]
nodeFields: {n1: {labels: {pool: old}}, n2: {labels: {pool: old}}, n3: {labels: {group: new}}, n4: {labels: {group: new}}}
run:
  app/web:
    on: [n1, n2]
    container: {name: main, image: 'app:1'}
    object: {metadata: {annotations: {argocd.argoproj.io/tracking-id: 'app:apps/Deployment:app/web'}}}
    spec: {nodeSelector: {pool: old}}
cases:
  the audit answers for the new pool:
    ask: [audit, --fail-on, blocked, --with, tests/clusters/with/argo-other-pool.yaml]
    verdict: at-risk
    exit: 0
    saved: true
    findings: [failure-outage]
    absent: [rollout-stalls]
