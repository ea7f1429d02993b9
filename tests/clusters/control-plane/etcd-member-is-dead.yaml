# cp-2 has been dead for hours, and only its static pods are left.
nodes: [cp-1, cp-2, cp-3, w1, w2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  cp-2:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
namespaces: [kube-system]
run:
  app/web:
    on: [cp-2, w1, w2]
    object: {spec: {replicas: 2}}
    replicaSet: {spec: {replicas: 2}}
    each: [{metadata: {deletionTimestamp: '2026-03-02T07:05:30Z'}, status: {conditions: [{type: Ready, status: 'False'}]}}]
cases:
  a drain names the member:
    ask: [cp-1]
    verdict: safe
    outcome: finishes
    exit: 0
    shows: [etcd has 2 of 3 members, bring the etcd member on cp-2 back before you reboot]
  its own failure says that it has happened:
    {ask: [node-failure, cp-2], verdict: safe, exit: 0, shows: [cp-2 is NotReady]}
  the leases name the member: {ask: [leases], verdict: safe, exit: 0, shows: [etcd has 2 of 3 members]}
  the audit points to no steps that do not exist:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [node-not-ready]
    shows: [etcd has 2 of 3 members, remove its etcd member]
    hides: [has the steps]
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-cp-1, namespace: kube-system, labels: {component: etcd}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-1, uid: '', controller: true}]}
spec: {nodeName: cp-1, containers: [{name: etcd}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-cp-2, namespace: kube-system, labels: {component: etcd}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-2, uid: '', controller: true}]}
spec: {nodeName: cp-2, containers: [{name: etcd}]}
status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: etcd-cp-3, namespace: kube-system, labels: {component: etcd}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-3, uid: '', controller: true}]}
spec: {nodeName: cp-3, containers: [{name: etcd}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-cp-1, namespace: kube-system, labels: {component: kube-apiserver}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-1, uid: '', controller: true}]}
spec: {nodeName: cp-1, containers: [{name: kube-apiserver}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-cp-2, namespace: kube-system, labels: {component: kube-apiserver}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-2, uid: '', controller: true}]}
spec: {nodeName: cp-2, containers: [{name: kube-apiserver}]}
status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-cp-3, namespace: kube-system, labels: {component: kube-apiserver}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-3, uid: '', controller: true}]}
spec: {nodeName: cp-3, containers: [{name: kube-apiserver}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
