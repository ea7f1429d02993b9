# Three members on three nodes, with a PDB that requires two. The third is not Ready.
nodes: [n1, n2, n3]
namespaces: [app]
cases:
  the fix is to repair the member, and a plan that relaxes the PDB warns about the quorum:
    ask: [n1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document:
      /findings/0/remedy/text: get db-2 Ready
      /ways/0/downtime: [statefulset db (app) may lose its quorum (1 of 3 pods Ready) until you uncordon the node]
  the plan for another drainer also warns about the quorum:
    ask: [drain-plan, --by, kured]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document: {/ways/0/downtime: [statefulset db (app) may lose its quorum (1 of 3 pods Ready) until the node is back]}
  the next node waits until the unready member's replacement is Ready:
    ask: [n3, n1, --one-by-one]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /drainCommand: >-
        kubectl drain n3 --ignore-daemonsets --delete-emptydir-data && kubectl uncordon n3
        && kubectl rollout status statefulset/db -n app --timeout=30m
        && kubectl drain n1 --ignore-daemonsets --delete-emptydir-data && kubectl uncordon n1
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: main}]
      volumes: [{name: data, emptyDir: {}}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}
---
apiVersion: v1
kind: Pod
metadata: {name: db-0, namespace: app, labels: {app: db}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: "", controller: true}]}
spec:
  nodeName: n1
  containers: [{name: main}]
  volumes: [{name: data, emptyDir: {}}]
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: db-1, namespace: app, labels: {app: db}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: "", controller: true}]}
spec:
  nodeName: n2
  containers: [{name: main}]
  volumes: [{name: data, emptyDir: {}}]
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: db-2, namespace: app, labels: {app: db}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: "", controller: true}]}
spec:
  nodeName: n3
  containers: [{name: main}]
  volumes: [{name: data, emptyDir: {}}]
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]
status: {phase: Running, conditions: [{type: Ready, status: "False"}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: app}
spec: {minAvailable: 2, selector: {matchLabels: {app: db}}}
status: {currentHealthy: 2, desiredHealthy: 2, expectedPods: 3, disruptionsAllowed: 0}
