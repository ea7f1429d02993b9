# The quota rejects two pods of api. They may take what a drain, a failure or a rollout of web frees.
nodes: [n1, n2, n3]
run:
  shop/api: {on: [n2], requests: &cpu {cpu: 200m}, object: {spec: {replicas: 3}}, replicaSet: {spec: {replicas: 3}}}
  shop/web: {on: [n1], requests: *cpu}
  large/api: {on: [n2], requests: {cpu: '2'}, object: {spec: {replicas: 2}}, replicaSet: {spec: {replicas: 2}}}
  large/web: {on: [n3, n2], requests: *cpu}
cases:
  the audit raises it for the missing pods:
    {ask: [audit, -n, shop], verdict: unsafe, exit: 1, findings: [replicas-not-ready], shows: &step ['raise quota compute to requests.cpu=1, or free some of it']}
  a drain may lose the freed quota to them:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-created], shows: *step}
  so may a failure:
    {ask: [node-failure, n1], verdict: at-risk, exit: 1, findings: [failure-stays-down], shows: *step}
  a rollout does not stop its old pod first:
    {ask: [rollout-preflight, deployment/web, -n, shop], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: *step, hides: [stop an old pod]}
  with the raise, the missing pods come:
    ask: [audit, -n, shop, --with, 'kubectl patch resourcequota compute -n shop --type=merge -p ''{"spec":{"hard":{"requests.cpu":"1"}}}''']
    verdict: at-risk
    exit: 1
    findings: [single-replica]
    absent: [replicas-not-ready, rollout-stalls]
  a missing pod that is too large takes nothing:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-created]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: compute, namespace: shop}
spec: {hard: {requests.cpu: 400m}}
status: {hard: {requests.cpu: 400m}, used: {requests.cpu: 400m}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: compute, namespace: large}
spec: {hard: {requests.cpu: 2400m}}
status: {hard: {requests.cpu: 2400m}, used: {requests.cpu: 2400m}}
