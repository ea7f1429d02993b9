# No version is known, so the newest is assumed, which honors maxUnavailable.
nodes: [n1]
namespaces: [app]
cases:
  a StatefulSet that gains maxUnavailable stops that many pods:
    ask: [rollout-preflight, statefulset/db, -n, app, --with, "kubectl patch statefulset db -p '{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"maxUnavailable\":2}}}}'"]
    verdict: at-risk
    exit: 1
    findings: [quorum-lost: at-risk]
    document: {/rollouts/0/lowest: 1}
  a new strategy replaces no pod that is up to date:
    ask: [rollout-preflight, -n, app, --with, "kubectl patch statefulset db -p '{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"maxUnavailable\":2}}}}'"]
    verdict: safe
    exit: 0
    document: {/rollouts: []}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app}
spec:
  replicas: 3
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: 'db:1'}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: db-0
  namespace: app
  labels: {app: db}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]
spec: {nodeName: n1, containers: [{name: main, image: 'db:1'}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: db-1
  namespace: app
  labels: {app: db}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]
spec: {nodeName: n1, containers: [{name: main, image: 'db:1'}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: db-2
  namespace: app
  labels: {app: db}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]
spec: {nodeName: n1, containers: [{name: main, image: 'db:1'}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
