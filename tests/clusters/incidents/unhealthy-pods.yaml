# Running pods mixed with pods that have failed, are Terminating or cannot start.
nodes: [n1, n2, n3, n4, n5]
run:
  app/web:
    on: [n1, n5]
    each: [{}, {status: {phase: Pending, conditions: [{type: Ready, status: "False"}], containerStatuses: [{name: main, state: {waiting: {reason: CreateContainerConfigError}}}]}}]
  app/api: {on: [n2]}
  app/old: {on: [n3, n5], each: [{metadata: {deletionTimestamp: "2999-01-01T00:00:00Z"}}]}
  app/crashing:
    on: [n4, n5, n5]
    each: [{}, {}, {status: {conditions: [{type: Ready, status: "False"}], containerStatuses: [{name: main, state: {waiting: {reason: CrashLoopBackOff}}}]}}]
cases:
  no new pod starts while a Secret of its template is missing:
    {ask: [n1], verdict: unsafe, outcome: finishes, exit: 1, findings: [replica-never-ready]}
  a crash-looping pod does not imply that a replacement crashes:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, absent: [replica-never-ready]}
  an Evicted pod never counts as healthy for its PDB:
    {ask: [n2], verdict: unsafe, outcome: hangs, exit: 1, document: {/drain/why: PDB api (minAvailable 1) never allows an eviction}}
  a pod whose grace period is not over yet is not stuck:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0, absent: [stuck-terminating]}
---
apiVersion: v1
kind: Pod
metadata: {name: api-1-evicted, namespace: app, labels: {app: api}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: api-1, uid: "", controller: true}]}
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Failed, conditions: [{type: Ready, status: "False"}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: api}}}
status: {currentHealthy: 1, desiredHealthy: 1, expectedPods: 2, disruptionsAllowed: 0}
