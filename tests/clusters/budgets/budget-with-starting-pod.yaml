# A PDB with a newly created pod, which is scheduled and Ready when kubectl retries the eviction.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2]}
cases:
  the drain waits for the new pod and finishes:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, absent: [pdb-blocks-drain], document: {/evictions/0/action: evict}}
  the drain may hang if a pod of the PDB is still in ContainerCreating:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, findings: [pdb-delays-drain: at-risk], document: {/drain/certainty: possible}}
---
apiVersion: v1
kind: Pod
metadata: {name: web-1-1, namespace: app, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: "", controller: true}]}
spec: {containers: [{name: main}]}
status: {phase: Pending}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: late-1, namespace: app}
spec: {replicas: 2, template: {metadata: {labels: {app: late}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: late-1-0, namespace: app, labels: {app: late}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: late-1, uid: "", controller: true}]}
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: late-1-1, namespace: app, labels: {app: late}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: late-1, uid: "", controller: true}]}
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Pending, containerStatuses: [{name: main, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: late, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: late}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 2}
