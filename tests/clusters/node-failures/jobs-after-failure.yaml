# Two Jobs with podReplacementPolicy Failed, one with a finalizer and one on an unreachable node, and a Job that fails in the second round.
nodes: [n1, n2]
namespaces: [other, tenant]
cases:
  a Job replaces a failed pod that a finalizer holds, regardless of other pods on the node:
    ask: [n1]
    verdict: at-risk
    outcome: hangs
    exit: 1
    findings: [finalizer-holds-pod]
    document:
      /evictions/2/pod: train-1
      /evictions/2/replacement/outcome: lands
      /evictions/2/replacement/certainty: certain
  a Job does not replace a pod on an unreachable node:
    ask: [silent]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [node-not-responding]
    document:
      /evictions/0/pod: lost-1
      /evictions/0/replacement/outcome: none
  a Job that fails also deletes its replacement pods:
    ask: [twice]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document:
      /evictions/0/pod: two-1
      /evictions/0/replacement/outcome: none
      /evictions/1/replacement/outcome: none
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, namespace: tenant}
spec:
  podReplacementPolicy: Failed
  backoffLimit: 6
  template: {metadata: {labels: {app: train}}, spec: {restartPolicy: Never, containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: train-1
  namespace: tenant
  labels: {app: train}
  finalizers: [example.com/keep]
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, uid: '', controller: true}]
spec: {nodeName: n1, restartPolicy: Never, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: static, namespace: tenant, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: train-1, namespace: other, annotations: {kubernetes.io/config.mirror: x}}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: silent, labels: {kubernetes.io/hostname: silent}}
spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
status: {allocatable: {cpu: 4, memory: 8Gi, pods: 10}, conditions: [{type: Ready, status: Unknown}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: lost, namespace: tenant}
spec:
  podReplacementPolicy: Failed
  backoffLimit: 6
  template: {metadata: {labels: {app: lost}}, spec: {restartPolicy: Never, containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: lost-1
  namespace: tenant
  labels: {app: lost}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: lost, uid: '', controller: true}]
spec: {nodeName: silent, restartPolicy: Never, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
---
{apiVersion: v1, kind: Node, metadata: {name: twice, labels: {kubernetes.io/hostname: twice}}, status: {allocatable: {cpu: 4, memory: 8Gi, pods: 10}, conditions: [{type: Ready, status: "True"}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: two, namespace: tenant}
spec:
  parallelism: 2
  completions: 2
  backoffLimit: 1
  template: {metadata: {labels: {app: two}}, spec: {restartPolicy: Never, containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: two-1
  namespace: tenant
  labels: {app: two}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: two, uid: '', controller: true}]
spec: {nodeName: twice, restartPolicy: Never, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: two-2
  namespace: tenant
  labels: {app: two}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: two, uid: '', controller: true}]
spec: {nodeName: twice, restartPolicy: Never, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: two, namespace: tenant}
spec: {minAvailable: 1, selector: {matchLabels: {app: two}}}
status: {currentHealthy: 2, desiredHealthy: 1, expectedPods: 2, disruptionsAllowed: 1}
