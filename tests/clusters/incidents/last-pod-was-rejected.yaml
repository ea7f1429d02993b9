# ReplicaSets that lack a pod and have a ReplicaFailure condition.
nodes: [n1, n2, n3, n4]
namespaces: [app]
cases:
  a webhook that rejected the last pod also rejects the replacement:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [replacement-not-created, pdb-blocks-drain],
     document: {/headline/todo: "get all pods of web Ready: fix what rejects the pods of web. Then check again. If that cannot wait, let PDB web allow 2 evictions, then drain, which takes web down. With the plan, the drain finishes. web has no Ready pod even after you uncordon the node."}}
  the failure is ignored if the missing ServiceAccount now exists:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-created]}
  the failure counts if ServiceAccounts were not read:
    {ask: [n4], without: [ServiceAccount], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-created]}
  the verdict is unknown if the exceeded quota was not read:
    {ask: [n2], without: [ResourceQuota], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [a quota admits the next pod of api]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web, namespace: app}
spec: {replicas: 3, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main}]}}}
status: {conditions: [{type: ReplicaFailure, status: "True", reason: FailedCreate, message: 'admission webhook "policy.example.org" denied the request'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: web-0, namespace: app, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: "", controller: true}]}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: web-1, namespace: app, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: "", controller: true}]}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {currentHealthy: 2, desiredHealthy: 1, expectedPods: 2, disruptionsAllowed: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: api, namespace: app}
spec: {replicas: 3, template: {metadata: {labels: {app: api}}, spec: {containers: [{name: main}]}}}
status: {conditions: [{type: ReplicaFailure, status: "True", reason: FailedCreate, message: 'pods "api-x" is forbidden: exceeded quota: pods'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: api-0, namespace: app, labels: {app: api}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: api, uid: "", controller: true}]}
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: api-1, namespace: app, labels: {app: api}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: api, uid: "", controller: true}]}
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: app}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: cron, namespace: app}
spec: {replicas: 3, template: {metadata: {labels: {app: cron}}, spec: {containers: [{name: main}]}}}
status: {conditions: [{type: ReplicaFailure, status: "True", reason: FailedCreate, message: 'pods "cron-" is forbidden: error looking up service account app/default'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: cron-0, namespace: app, labels: {app: cron}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: cron, uid: "", controller: true}]}
spec: {nodeName: n4, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: cron-1, namespace: app, labels: {app: cron}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: cron, uid: "", controller: true}]}
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
