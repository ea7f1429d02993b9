# The new pod of each rollout is not Ready, and the old ones stay.
nodes: [n1, n2, n3, n4]
run:
  app/web: {on: [n1, n2], each: [&old {metadata: {labels: {pod-template-hash: '1'}}}, *old], deployment: {status: {replicas: 3, readyReplicas: 2}}}
  app/solo: {on: [n4]}
cases:
  the next node waits for the old pods, not for the rollout:
    ask: [n1, n3, --one-by-one]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /drainCommand: >-
        kubectl drain n1 --ignore-daemonsets --delete-emptydir-data && kubectl uncordon n1
        && kubectl wait '--for=jsonpath={.status.readyReplicas}=2' deployment/web -n app --timeout=30m
        && kubectl drain n3 --ignore-daemonsets --delete-emptydir-data && kubectl uncordon n3
  only the new revision has no Ready pod:
    ask: [n3]
    verdict: safe
    outcome: finishes
    exit: 0
    document: {/findings/0/message: "no pod of web-2 is Ready now, so its replacement is not expected to be"}
  another replica may get the broken template:
    ask: [n4]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/noWayOut: ["solo: its rollout has not finished"]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web-2, namespace: app, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: "", controller: true}]}
spec: {replicas: 1, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: web-2-0, namespace: app, labels: {app: web, pod-template-hash: '2'}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-2, uid: "", controller: true}]}
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "False"}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: solo-2, namespace: app, ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: solo, uid: "", controller: true}]}
spec: {replicas: 1, template: {metadata: {labels: {app: solo}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: solo-2-0, namespace: app, labels: {app: solo}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: solo-2, uid: "", controller: true}]}
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "False"}]}
