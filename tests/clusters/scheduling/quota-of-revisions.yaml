nodes: [n1, n2]
run:
  full/web: {on: [n1, n2]}
  roomy/web: {on: [n1, n2]}
  full/db: {on: [n1, n2], kind: StatefulSet, container: {name: db, image: 'example.com/db:2'}}
cases:
  a restart always needs a new revision:
    {ask: [rollout-preflight, statefulset/db, -n, full], verdict: unsafe, exit: 1, findings: [rollout-stalls: unsafe]}
  another template may have its revision from before:
    ask: [rollout-preflight, --with, 'kubectl set image statefulset/db db=example.com/db:1 -n full']
    verdict: at-risk
    exit: 1
    findings: [rollout-stalls: at-risk]
  a rollout stalls without room for its ReplicaSet:
    {ask: [rollout-preflight, deployment/web, -n, full], verdict: unsafe, exit: 1, findings: [rollout-stalls], opens: [quota objects, count/replicasets.apps]}
  room for one more is enough:
    {ask: [rollout-preflight, deployment/web, -n, roomy], verdict: safe, exit: 0}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: objects, namespace: full}
spec: {hard: &full {count/replicasets.apps: '1', count/controllerrevisions.apps: '2'}}
status: {hard: *full, used: *full}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: objects, namespace: roomy}
spec: {hard: {count/replicasets.apps: '2'}}
status: {hard: {count/replicasets.apps: '2'}, used: {count/replicasets.apps: '1'}}
