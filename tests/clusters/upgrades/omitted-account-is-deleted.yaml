# The server restores an omitted serviceAccountName from the deprecated field.
nodes: [n1, n2]
run:
  app/web:
    on: [n1, n2]
    container: {name: main, image: 'app:1'}
    object: {metadata: {annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}}}
    spec: {serviceAccountName: runner}
cases:
  the Deployment still needs it:
    ask: [rollout-preflight, --with, tests/clusters/with/release-without-account.yaml]
    verdict: at-risk
    exit: 1
    saved: true
    findings: [change-deletes]
    shows: [ServiceAccount runner]
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: runner, namespace: app, annotations: {meta.helm.sh/release-name: app, meta.helm.sh/release-namespace: app}}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: app}}
