nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  fenced/db: &database
    on: [n1, n2, n3]
    kind: Pod
    owner: postgresql.cnpg.io/v1/Cluster
    each:
      - {}
      - {}
      - metadata: {name: db-3}
        status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T08:00:00Z'}]}
  other/db: *database
  unread/db: *database
cases:
  a fenced instance waits on purpose: {ask: [placement, -n, fenced], verdict: safe, exit: 0, absent: [replicas-not-ready]}
  the fence of another instance excuses nothing: {ask: [placement, -n, other], verdict: at-risk, exit: 0, findings: [replicas-not-ready]}
  without its Cluster nothing shows a fence: {ask: [placement, -n, unread], verdict: at-risk, exit: 0, findings: [replicas-not-ready]}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db, namespace: fenced, annotations: {cnpg.io/fencedInstances: '["db-3"]'}}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db, namespace: other, annotations: {cnpg.io/fencedInstances: '["db-1"]'}}}
