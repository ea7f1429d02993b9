# What `pdb` and `leases` report if an operator's PDB selects one of several pods, or a lease holder no longer exists.
nodes: [n1, n2, n3]
namespaces: [db]
run:
  app/leader: {on: [n1, n2]}
cases:
  a PDB that selects only the leader never allows an eviction, with any number of replicas:
    reports: ["https://github.com/zalando/postgres-operator/issues/611"]
    ask: [pdb, -A]
    verdict: at-risk
    exit: 0
    findings: [pdb-never-allows: at-risk]
    document: {/budgets/0/canEverAllow: false}
  leases reports a holder that no longer exists:
    ask: [leases, -A]
    verdict: at-risk
    exit: 0
    findings: [lease-holder-gone: at-risk]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: orders, namespace: db}
spec:
  replicas: 3
  selector: {matchLabels: {application: spilo}}
  template: {metadata: {labels: {application: spilo}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-0
  namespace: db
  labels: {application: spilo, spilo-role: master}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: orders, controller: true}]
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-1
  namespace: db
  labels: {application: spilo, spilo-role: replica}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: orders, controller: true}]
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-2
  namespace: db
  labels: {application: spilo, spilo-role: replica}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: orders, controller: true}]
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: postgres-orders-pdb, namespace: db}, spec: {minAvailable: 1, selector: {matchLabels: {application: spilo, spilo-role: master}}}}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: leader, namespace: app}
spec: {holderIdentity: leader-5c7d9f8b64-q8x2k, leaseDurationSeconds: 15, renewTime: '2026-12-18T09:59:50.000000Z'}
