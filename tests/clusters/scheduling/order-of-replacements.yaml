# The order in which replacements are created.
nodes: [n1, n2, n3, n4, n5, spare]
run:
  quota/a: {on: [n1], spec: {containers: [{name: main, resources: {requests: {cpu: "2"}}}]}, pod: {spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}}
  quota/b: {on: [n1], spec: {containers: [{name: main, resources: {requests: {cpu: "2"}}}]}, pod: {spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}}
  quota/c: {on: [n1], spec: {containers: [{name: main, resources: {requests: {cpu: "2"}}}]}, pod: {spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}}
  mixed/a: {on: [n5], spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  mixed/b: {on: [n5], spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  mixed/large: {on: [n5], spec: {containers: [{name: main, resources: {requests: {cpu: "3"}}}]}, pod: {spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}}
  near/web: {on: [n2], spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}}}
cases:
  any of three replacements may be the one that exceeds the quota:
    ask: [n1]
    verdict: unsafe
    outcome: finishes
    exit: 1
    document: {/evictions/0/replacement/outcome: not-created, /evictions/1/replacement/outcome: not-created, /evictions/2/replacement/outcome: not-created}
  a small replacement may also exceed the quota, depending on the order:
    ask: [n5]
    verdict: unsafe
    outcome: finishes
    exit: 1
    document:
      /evictions/0/replacement/certainty: possible
      /evictions/2/pod: large-1-0
      /evictions/2/replacement/outcome: not-created
      /evictions/2/replacement/certainty: possible
  a pod with affinity is retried when the required pod is created later:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, absent: [replacement-pending], document: {/evictions/1/replacement/outcome: lands, /evictions/1/replacement/certainty: certain}}
  Ready pods of higher ordinals do not make up for a missing lower ordinal:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, document: {/evictions/0/replacement/outcome: not-created}}
  a higher ordinal on the drained node does not make up for a missing lower ordinal:
    {ask: [n4], verdict: unsafe, outcome: hangs, exit: 1, document: {/evictions/0/replacement/outcome: not-created}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: quota}, spec: {hard: {requests.cpu: "5"}}, status: {hard: {requests.cpu: "5"}, used: {requests.cpu: "3"}}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: mixed}, spec: {hard: {requests.cpu: "4"}}, status: {hard: {requests.cpu: "4"}, used: {requests.cpu: "3"}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: near}
spec: {replicas: 1, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: db-0
  namespace: near
  labels: {app: db}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: '', controller: true}]
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: s, namespace: near}
spec: {replicas: 3, selector: {matchLabels: {app: s}}, template: {metadata: {labels: {app: s}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: s-1
  namespace: near
  labels: {app: s}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: s, uid: '', controller: true}]
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: s-2
  namespace: near
  labels: {app: s}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: s, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: t, namespace: near}
spec: {replicas: 3, selector: {matchLabels: {app: t}}, template: {metadata: {labels: {app: t}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: t-1
  namespace: near
  labels: {app: t}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: t, uid: '', controller: true}]
spec: {nodeName: n4, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: t-2
  namespace: near
  labels: {app: t, kept: 'yes'}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: t, uid: '', controller: true}]
spec: {nodeName: n4, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: kept, namespace: near}
spec: {minAvailable: 1, selector: {matchLabels: {kept: 'yes'}}}
status: {disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
