# A StatefulSet whose only pod is below the partition, and is not Ready.
nodes: [n1]
namespaces: [app]
cases:
  the rollout waits for a pod that it does not update:
    ask: [rollout-preflight, statefulset/db, -n, app]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls: unsafe]
    document: {/rollouts/0/outcome: stalls}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app}
spec:
  replicas: 1
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, resources: {requests: {cpu: "32"}}}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: db-0, namespace: app, labels: {app: db}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]}
spec: {containers: [{name: main, resources: {requests: {cpu: "32"}}}]}
status: {phase: Pending}
