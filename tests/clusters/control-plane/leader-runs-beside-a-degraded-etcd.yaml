# cp-2 has been dead for hours, so etcd stops with cp-1, where the worker's leader runs.
nodes: [cp-1, cp-2, cp-3, w1, w2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  cp-2:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
namespaces: [kube-system]
run:
  gpustack/worker:
    on: [cp-1, w1, w2]
    labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, helm.sh/chart: gpustack-operator-0.11.2}
cases:
  placement shows no failover time:
    {ask: [placement], verdict: unsafe, exit: 0, findings: [node-not-ready], shows: [no new leader], hides: [failover 24s]}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack}
spec: {holderIdentity: worker-1-0_6f1a, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00.000000Z'}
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
