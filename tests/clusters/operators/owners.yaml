# Controllers that do not replace an evicted pod, or replace it in an unexpected way.
nodes: [scaled, ending, ordinal, pinned, failing, ignoring, giving, sparing, complete, suspended, foreign, ahead, spare]
namespaces: [app]
run: {}
cases:
  a ReplicaSet with enough other pods creates no replacement:
    {ask: [scaled], verdict: safe, outcome: finishes, exit: 0, absent: [orphaned-pod], document: {/evictions/0/replacement/outcome: none}}
  a ReplicaSet that is being deleted creates no replacement:
    {ask: [ending], verdict: at-risk, outcome: finishes, exit: 1, findings: [orphaned-pod], document: {/evictions/0/replacement/outcome: none}}
  a StatefulSet does not recreate an ordinal beyond its replicas:
    {ask: [ordinal], verdict: safe, outcome: finishes, exit: 0, document: {/evictions/0/replacement/outcome: none}}
  a template with a nodeName returns the replacement to the drained node:
    {ask: [pinned], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-returns: at-risk], document: {/evictions/0/replacement/nodes/0: pinned}}
  a Job without retries left fails:
    {ask: [failing], verdict: at-risk, outcome: finishes, exit: 1, findings: [job-interrupted: at-risk], document: {/evictions/0/replacement/outcome: none}}
  a Job whose podFailurePolicy ignores evictions continues:
    {ask: [ignoring], verdict: safe, outcome: finishes, exit: 0, findings: [job-interrupted: info], document: {/evictions/0/replacement/outcome: lands}}
  a Job that ignores evictions does not ignore deletions:
    {ask: [ignoring, --disable-eviction], verdict: at-risk, outcome: finishes, exit: 1, findings: [job-interrupted: at-risk]}
  an indexed Job does not replace an index without retries left:
    {ask: [giving], verdict: at-risk, outcome: finishes, exit: 1, findings: [job-interrupted: at-risk], document: {/evictions/0/replacement/outcome: none}}
  an index without retries left is replaced if the Job ignores evictions:
    {ask: [sparing], verdict: safe, outcome: finishes, exit: 0, document: {/evictions/0/replacement/outcome: lands}}
  an index without retries left is not replaced after a deletion:
    {ask: [sparing, --disable-eviction], verdict: at-risk, outcome: finishes, exit: 1, document: {/evictions/0/replacement/outcome: none}}
  a complete Job creates no replacement:
    {ask: [complete], verdict: safe, outcome: finishes, exit: 0, findings: [job-interrupted: info], document: {/evictions/0/replacement/outcome: none}}
  a suspended Job creates no replacement:
    {ask: [suspended], verdict: safe, outcome: finishes, exit: 0, document: {/evictions/0/replacement/outcome: none}}
  the replacement is unknown for a Job with managedBy:
    {ask: [foreign], outcome: finishes, verdict: safe, exit: 0, document: {/evictions/0/replacement/outcome: unknown}}
  a StatefulSet recreates each desired ordinal, and a ReplicaSet only the pods that it lacks:
    ask: [spare]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /evictions/0/pod: ordinal-0
      /evictions/0/replacement/outcome: lands
      /evictions/1/replacement/outcome: lands
      /evictions/2/replacement/outcome: lands
      /evictions/3/replacement/outcome: none
  a StatefulSet pod is not recreated while a lower ordinal is missing:
    {ask: [ahead], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-not-created]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: scaled, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: scaled}}
  template: {metadata: {labels: {app: scaled}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: scaled-a
  namespace: app
  labels: {app: scaled}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: scaled, uid: '', controller: true}]
spec: {nodeName: scaled, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: scaled-b
  namespace: app
  labels: {app: scaled}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: scaled, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: scaled-c
  namespace: app
  labels: {app: scaled}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: scaled, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: ending, namespace: app, deletionTimestamp: '2026-11-30T00:00:00Z'}
spec:
  replicas: 1
  selector: {matchLabels: {app: ending}}
  template: {metadata: {labels: {app: ending}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: ending-a
  namespace: app
  labels: {app: ending}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: ending, uid: '', controller: true}]
spec: {nodeName: ending, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ordinal, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: ordinal}}
  template: {metadata: {labels: {app: ordinal}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: ordinal-0
  namespace: app
  labels: {app: ordinal}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: ordinal, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: ordinal-1
  namespace: app
  labels: {app: ordinal}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: ordinal, uid: '', controller: true}]
spec: {nodeName: spare, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: ordinal-2
  namespace: app
  labels: {app: ordinal}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: ordinal, uid: '', controller: true}]
spec: {nodeName: ordinal, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: pinned, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: pinned}}
  template: {metadata: {labels: {app: pinned}}, spec: {nodeName: pinned, containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: pinned-a
  namespace: app
  labels: {app: pinned}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: pinned, uid: '', controller: true}]
spec: {nodeName: pinned, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: failing, namespace: app}
spec: {backoffLimit: 2, template: {metadata: {labels: {app: failing}}, spec: {restartPolicy: Never, containers: [{name: main}]}}}
status: {failed: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: failing-x
  namespace: app
  labels: {app: failing}
  annotations: {batch.kubernetes.io/job-index-failure-count: '1'}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: failing, uid: '', controller: true}]
spec: {nodeName: failing, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: ignoring, namespace: app}
spec:
  backoffLimit: 0
  podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}
  template: {metadata: {labels: {app: ignoring}}, spec: {restartPolicy: Never, containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: ignoring-x
  namespace: app
  labels: {app: ignoring}
  annotations: {batch.kubernetes.io/job-index-failure-count: '1'}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: ignoring, uid: '', controller: true}]
spec: {nodeName: ignoring, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: giving, namespace: app}
spec:
  completionMode: Indexed
  completions: 3
  parallelism: 3
  backoffLimitPerIndex: 1
  template: {metadata: {labels: {app: giving}}, spec: {restartPolicy: Never, containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: giving-x
  namespace: app
  labels: {app: giving}
  annotations: {batch.kubernetes.io/job-index-failure-count: '1'}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: giving, uid: '', controller: true}]
spec: {nodeName: giving, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: complete, namespace: app}
spec: {completions: 1, template: {metadata: {labels: {app: complete}}, spec: {restartPolicy: Never, containers: [{name: main}]}}}
status: {succeeded: 1, conditions: [{type: Complete, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: complete-x
  namespace: app
  labels: {app: complete}
  annotations: {batch.kubernetes.io/job-index-failure-count: '1'}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: complete, uid: '', controller: true}]
spec: {nodeName: complete, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: suspended, namespace: app}
spec: {suspend: true, template: {metadata: {labels: {app: suspended}}, spec: {restartPolicy: Never, containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: suspended-x
  namespace: app
  labels: {app: suspended}
  annotations: {batch.kubernetes.io/job-index-failure-count: '1'}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: suspended, uid: '', controller: true}]
spec: {nodeName: suspended, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: foreign, namespace: app}
spec:
  managedBy: example.com/other
  template: {metadata: {labels: {app: foreign}}, spec: {restartPolicy: Never, containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: foreign-x
  namespace: app
  labels: {app: foreign}
  annotations: {batch.kubernetes.io/job-index-failure-count: '1'}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: foreign, uid: '', controller: true}]
spec: {nodeName: foreign, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ahead, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: ahead}}
  template: {metadata: {labels: {app: ahead}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: ahead-1
  namespace: app
  labels: {app: ahead}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: ahead, uid: '', controller: true}]
spec: {nodeName: ahead, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: sparing, namespace: app}
spec:
  completionMode: Indexed
  completions: 3
  parallelism: 3
  backoffLimitPerIndex: 1
  podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}
  template: {metadata: {labels: {app: sparing}}, spec: {restartPolicy: Never, containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: sparing-x
  namespace: app
  labels: {app: sparing}
  annotations: {batch.kubernetes.io/job-index-failure-count: '1'}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: sparing, uid: '', controller: true}]
spec: {nodeName: sparing, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
