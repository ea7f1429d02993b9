nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2]}
cases:
  a plan for a drainer names the data that the run deletes:
    ask: [drain-plan, n1, --by, eks]
    verdict: unsafe
    outcome: fails
    exit: 1
    document:
      /ways/0/before/0: kubectl scale deployment/web -n app --replicas=3 --current-replicas=2
      /ways/0/sideEffects/0: the data of db-0 in /var/lib/mysql is deleted
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 2}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: main, volumeMounts: [{name: store, mountPath: /var/lib/mysql}]}]
      volumes: [{name: store, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata:
  name: db-0
  namespace: app
  labels: {app: db}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: "", controller: true}]
spec:
  nodeName: n1
  containers: [{name: main, volumeMounts: [{name: store, mountPath: /var/lib/mysql}]}]
  volumes: [{name: store, emptyDir: {}}]
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
