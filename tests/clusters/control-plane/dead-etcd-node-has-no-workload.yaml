# cp-2 has been dead for hours, and has never run a workload.
nodes: [cp-1, cp-2, cp-3, w1, w2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  cp-2:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
namespaces: [kube-system]
run:
  app/web: {on: [w1, w2]}
cases:
  the audit opens with the dead node:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [node-not-ready: at-risk]
    opens: [cp-2 is NotReady]
    shows: ['remove its etcd member, and replace the node']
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
