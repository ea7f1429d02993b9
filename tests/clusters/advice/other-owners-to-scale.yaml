# Workloads that are not Deployments.
nodes: [n1, n2, n3, n4]
namespaces: [app]
cases:
  a cure has no commands that --with rejects:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, document: {/risks/0/cure/commands: []}, shows: [kubectl scale rollout/web]}
  an Argo Rollout is scaled, not its ReplicaSet:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document:
      /ways/0/before/1: kubectl scale rollout/web -n app --replicas=3 --current-replicas=2
      /ways/0/after/1: kubectl scale rollout/web -n app --replicas=2 --current-replicas=3
  an Argo Rollout with two active revisions is not scaled:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, document: {/noWayOut: ["api-a: Rollout api sets its replicas"]}}
  a ReplicationController is scaled:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, document: {/ways/0/before/1: kubectl scale replicationcontroller/old -n app --replicas=3 --current-replicas=2}}
  "--with can scale a ReplicationController":
    {ask: [n3, --with, kubectl cordon n3, --with, kubectl scale rc/old -n app --replicas=3], verdict: safe, outcome: finishes, exit: 0}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web-a, namespace: app, ownerReferences: [{apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: web, uid: "", controller: true}]}
spec: {replicas: 2, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: web-a-0, namespace: app, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-a, uid: "", controller: true}]}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: web-a-1, namespace: app, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-a, uid: "", controller: true}]}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: api-a, namespace: app, ownerReferences: [{apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: api, uid: "", controller: true}]}
spec: {replicas: 1, template: {metadata: {labels: {app: api}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: api-a-0, namespace: app, labels: {app: api}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: api-a, uid: "", controller: true}]}
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: api-b, namespace: app, ownerReferences: [{apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: api, uid: "", controller: true}]}
spec: {replicas: 1, template: {metadata: {labels: {app: api}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: api-b-0, namespace: app, labels: {app: api}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: api-b, uid: "", controller: true}]}
spec: {nodeName: n4, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: old, namespace: app}
spec: {replicas: 2, template: {metadata: {labels: {app: old}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: old-0, namespace: app, labels: {app: old}, ownerReferences: [{apiVersion: v1, kind: ReplicationController, name: old, uid: "", controller: true}]}
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: old-1, namespace: app, labels: {app: old}, ownerReferences: [{apiVersion: v1, kind: ReplicationController, name: old, uid: "", controller: true}]}
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
