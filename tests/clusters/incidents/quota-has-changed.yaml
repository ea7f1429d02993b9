# raised has room again, strict wants limits, and in busy the new pod of api holds the last quota for a moment.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  raised/api:
    on: [n2]
    requests: &cpu {cpu: 200m}
    object: {spec: {replicas: 2}}
    replicaSet:
      spec: {replicas: 2}
      status: {conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate, message: 'pods "api-2" is forbidden: exceeded quota: compute'}]}
  strict/api: {on: [n2], requests: *cpu, object: {spec: {replicas: 2}}, replicaSet: {spec: {replicas: 2}}}
  strict/web: {on: [n1, n2], requests: *cpu}
  busy/api:
    on: [n3, n2, n3]
    requests: *cpu
    object: {spec: {replicas: 2}, status: {replicas: 3}}
    each: [{status: {startTime: '2026-03-02T09:59:50Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:50Z'}]}}]
  busy/web: {on: [n2, n3], requests: *cpu}
cases:
  an old rejection only needs a retry:
    {ask: [audit, -n, raised], verdict: at-risk, exit: 1, findings: [replicas-not-ready], shows: [wait until its ReplicaSet tries again]}
  a drain names the amounts that a quota wants:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-created], shows: &step [set the requests and limits that quota compute counts]}
  so does a failure:
    {ask: [node-failure, n1], verdict: at-risk, exit: 1, findings: [failure-fewer-replicas], shows: *step}
  so does a rollout:
    {ask: [rollout-preflight, deployment/web, -n, strict], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: *step}
  a rollout gets the quota that another one frees:
    {ask: [rollout-preflight, deployment/web, -n, busy], verdict: safe, exit: 0, absent: [rollout-stalls]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: compute, namespace: raised}
spec: {hard: {requests.cpu: '1'}}
status: {hard: {requests.cpu: '1'}, used: {requests.cpu: '200m'}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: compute, namespace: strict}
spec: {hard: {limits.cpu: '8'}}
status: {hard: {limits.cpu: '8'}, used: {limits.cpu: '0'}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: compute, namespace: busy}
spec: {hard: {requests.cpu: '1'}}
status: {hard: {requests.cpu: '1'}, used: {requests.cpu: '1'}}
