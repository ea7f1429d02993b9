nodes: [n1, n2]
run:
  full/web: {on: [n1, n2]}
  roomy/web: {on: [n1, n2]}
cases:
  a rollout stalls without room for its ReplicaSet:
    {ask: [rollout-preflight, deployment/web, -n, full], verdict: unsafe, exit: 1, findings: [rollout-stalls], opens: [quota objects, count/replicasets.apps]}
  room for one more is enough:
    {ask: [rollout-preflight, deployment/web, -n, roomy], verdict: safe, exit: 0}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: objects, namespace: full}
spec: {hard: {count/replicasets.apps: '1'}}
status: {hard: {count/replicasets.apps: '1'}, used: {count/replicasets.apps: '1'}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: objects, namespace: roomy}
spec: {hard: {count/replicasets.apps: '2'}}
status: {hard: {count/replicasets.apps: '2'}, used: {count/replicasets.apps: '1'}}
