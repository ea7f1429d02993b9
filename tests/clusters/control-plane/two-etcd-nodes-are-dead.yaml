# cp-2 and cp-3 do not respond.
nodes: [cp-1, cp-2, cp-3, w1, w2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  cp-2: &dead
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
  cp-3: *dead
namespaces: [kube-system]
run:
  app/web: {on: [w1, w2]}
cases:
  the audit says that the quorum is lost:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [node-not-ready: unsafe], shows: [which is no quorum]}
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
