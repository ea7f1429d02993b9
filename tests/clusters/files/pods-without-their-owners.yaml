# What is inferred from pods about controllers that were not captured.
nodes: [n1, n2, n3, n4, n5, n6, n7]
namespaces: [app]
cases:
  a Terminating pod is no replica, and an unread strategy allows no restart:
    ask: [n1]
    without: [ReplicaSet, Deployment, StatefulSet, Job]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/noWayOut: ["web: its Deployment was not read, so it may have to run alone"]}
  a StatefulSet pod may be recreated with the revision that is not Ready:
    {ask: [n2], without: [ReplicaSet, Deployment, StatefulSet, Job], verdict: at-risk, outcome: finishes, exit: 1, findings: [replica-never-ready: at-risk]}
  the newer revision is the one that started later, whatever its ordinal:
    {ask: [n3], without: [ReplicaSet, Deployment, StatefulSet, Job], verdict: at-risk, outcome: finishes, exit: 1, findings: [replica-never-ready: at-risk]}
  the surge pod of a rollout is no replica that a PDB expects:
    {ask: [n6], without: [ReplicaSet, Deployment, StatefulSet, Job], verdict: safe, outcome: finishes, exit: 0}
  an Argo Rollout is recognized by the label of its pods:
    ask: [n7]
    without: [ReplicaSet, Deployment, StatefulSet, Job]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/ways/0/before/1: kubectl scale rollout/shop -n app --replicas=3 --current-replicas=2}
  it is not known whether a Job has a retry left:
    ask: [n4]
    without: [ReplicaSet, Deployment, StatefulSet, Job]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /findings/0/message: Job migrate loses migrate-x. It starts over, or fails if it has no retry left
      /findings/0/evidence: [its backoffLimit was not read]
---
apiVersion: v1
kind: Pod
metadata: {name: web-a1-new, namespace: app, labels: {app: web, pod-template-hash: a1}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-a1, uid: "", controller: true}]}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-a1-old
  namespace: app
  labels: {app: web, pod-template-hash: a1}
  deletionTimestamp: '2026-01-01T00:00:00Z'
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-a1, uid: '', controller: true}]
spec: {nodeName: n5, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "False"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: db-0, namespace: app, labels: {app: db, controller-revision-hash: db-a}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: "", controller: true}]}
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: db-1, namespace: app, labels: {app: db, controller-revision-hash: db-b}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: "", controller: true}]}
spec: {nodeName: n5, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "False"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: log-0, namespace: app, labels: {app: log, controller-revision-hash: log-a}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: log, uid: "", controller: true}]}
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}], startTime: "2026-01-01T00:00:00Z"}
---
apiVersion: v1
kind: Pod
metadata: {name: log-1, namespace: app, labels: {app: log, controller-revision-hash: log-b}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: log, uid: "", controller: true}]}
spec: {nodeName: n5, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "False"}], startTime: "2026-02-01T00:00:00Z"}
---
apiVersion: v1
kind: Pod
metadata: {name: log-2, namespace: app, labels: {app: log, controller-revision-hash: log-a}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: log, uid: "", controller: true}]}
spec: {nodeName: n5, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}], startTime: "2026-01-01T00:00:00Z"}
---
apiVersion: v1
kind: Pod
metadata: {name: migrate-x, namespace: app, labels: {app: migrate}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: migrate, uid: "", controller: true}]}
spec: {nodeName: n4, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: api-a1-0, namespace: app, labels: {app: api, pod-template-hash: a1}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: api-a1, uid: "", controller: true}]}
spec: {nodeName: n6, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: api-a1-1, namespace: app, labels: {app: api, pod-template-hash: a1}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: api-a1, uid: "", controller: true}]}
spec: {nodeName: n5, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: api-b2-0, namespace: app, labels: {app: api, pod-template-hash: b2}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: api-b2, uid: "", controller: true}]}
spec: {nodeName: n5, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "False"}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: app}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: api}}}
status: {currentHealthy: 2, desiredHealthy: 1, expectedPods: 2, disruptionsAllowed: 1}
---
apiVersion: v1
kind: Pod
metadata: {name: shop-c3-0, namespace: app, labels: {app: shop, rollouts-pod-template-hash: c3}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: shop-c3, uid: "", controller: true}]}
spec: {nodeName: n7, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: shop-c3-1, namespace: app, labels: {app: shop, rollouts-pod-template-hash: c3}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: shop-c3, uid: "", controller: true}]}
spec: {nodeName: n7, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
