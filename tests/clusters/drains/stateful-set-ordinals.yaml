# A StatefulSet recreates a pod only when all lower ordinals are Ready.
nodes: [n1, n2, n3, n4, n5, n6, n7, n8, spare]
namespaces: [app]
run: {}
cases:
  a pod is recreated while the lower ordinal is still running:
    {ask: [n1, n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], document: {/evictions/0/replacement/outcome: lands, /evictions/1/replacement/outcome: lands}}
  a pod may not be recreated while the lower ordinal is Terminating:
    {ask: [n3, n4], verdict: at-risk, outcome: hangs, exit: 1, findings: [replacement-not-created: at-risk], document: {/findings/0/code: replacement-not-created, /findings/0/certainty: possible}}
  a pod is not recreated if the lower ordinal is unready and a PDB blocks its eviction:
    {ask: [n5, n6], verdict: unsafe, outcome: hangs, exit: 1, document: {/evictions/0/pod: unready-1, /evictions/0/replacement/outcome: not-created}}
  a pod is not recreated if the lower ordinal is unready on another node:
    {ask: [n5], verdict: unsafe, outcome: finishes, exit: 1, document: {/evictions/0/replacement/outcome: not-created}}
  a pod is recreated after the Pending lower ordinal is scheduled:
    {ask: [n7], verdict: at-risk, outcome: finishes, exit: 1, findings: [quorum-lost], document: {/evictions/0/replacement/outcome: lands}}
  a pod of another StatefulSet does not count as the lower ordinal:
    {ask: [n8], verdict: unsafe, outcome: finishes, exit: 1, document: {/evictions/0/replacement/outcome: not-created}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: here, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: here}}
  template: {metadata: {labels: {app: here}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: here-1
  namespace: app
  labels: {app: here}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: here, uid: '', controller: true}]
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: here-0
  namespace: app
  labels: {app: here}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: here, uid: '', controller: true}]
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ending, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: ending}}
  template: {metadata: {labels: {app: ending}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: ending-1
  namespace: app
  labels: {app: ending}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: ending, uid: '', controller: true}]
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: ending-0
  namespace: app
  deletionTimestamp: '2026-01-01T00:00:00Z'
  finalizers: [example.com/held]
  labels: {app: ending}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: ending, uid: '', controller: true}]
spec: {nodeName: n4, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: unready, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: unready}}
  template: {metadata: {labels: {app: unready}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: unready-1
  namespace: app
  labels: {app: unready}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: unready, uid: '', controller: true}]
spec: {nodeName: n5, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: unready-0
  namespace: app
  labels: {app: unready, kept: 'yes'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: unready, uid: '', controller: true}]
spec: {nodeName: n6, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: waiting, namespace: app}
spec:
  replicas: 3
  selector: {matchLabels: {app: waiting}}
  template: {metadata: {labels: {app: waiting}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: waiting-1
  namespace: app
  labels: {app: waiting}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: waiting, uid: '', controller: true}]
spec: {nodeName: n7, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: waiting-0
  namespace: app
  labels: {app: waiting}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: waiting, uid: '', controller: true}]
spec: {containers: [{name: main}]}
status: {phase: Pending}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: kept, namespace: app}, spec: {minAvailable: 1, selector: {matchLabels: {kept: "yes"}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: second, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: second}}
  template: {metadata: {labels: {app: second}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: second-1
  namespace: app
  labels: {app: second}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: second, uid: '', controller: true}]
spec: {nodeName: n8, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: waiting-2
  namespace: app
  labels: {app: waiting}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: waiting, uid: '', controller: true}]
spec: {nodeName: n8, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
