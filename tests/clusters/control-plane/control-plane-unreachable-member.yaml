# Three control-plane nodes, one of which is unreachable.
nodes: [cp-1, cp-2, cp-3]
allNodes: {labels: {node-role.kubernetes.io/control-plane: ''}, allocatable: {cpu: '8', memory: 32Gi}}
nodeFields:
  cp-1: {object: {status: {addresses: [{type: InternalIP, address: 10.0.0.1}]}}}
  cp-2: {object: {status: {addresses: [{type: InternalIP, address: 10.0.0.2}], conditions: [{type: Ready, status: Unknown}]}}}
  cp-3: {object: {status: {addresses: [{type: InternalIP, address: 10.0.0.3}]}}}
cases:
  drain-plan reboots no etcd member while another one is down:
    {ask: [drain-plan, cp-1], verdict: unsafe, exit: 1, document: {/steps: [], /blocked/0/node: cp-1, /blocked/0/code: etcd-quorum-lost}}
  etcd has no spare member while one is down:
    {ask: [control-plane], verdict: at-risk, exit: 0, findings: [etcd-quorum-at-edge: at-risk], document: {/store/up: 2}}
  the reboot of a healthy member is unsafe:
    {ask: [cp-1], verdict: safe, outcome: finishes, exit: 0, document: {/reboot/verdict: unsafe}}
  the reboot of the unreachable member is safe:
    {ask: [control-plane, cp-2], verdict: at-risk, exit: 0, document: {/reboot/verdict: safe}}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-cp-1
  namespace: kube-system
  labels: {component: etcd, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: x}
  ownerReferences: [{apiVersion: v1, kind: Node, name: cp-1, controller: true}]
spec: {nodeName: cp-1, hostNetwork: true, containers: [{name: etcd, command: [etcd]}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver-cp-1
  namespace: kube-system
  labels: {component: kube-apiserver, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: x}
  ownerReferences: [{apiVersion: v1, kind: Node, name: cp-1, controller: true}]
spec:
  nodeName: cp-1
  hostNetwork: true
  containers: [{name: kube-apiserver, command: [kube-apiserver, '--etcd-servers=https://127.0.0.1:2379']}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-cp-2
  namespace: kube-system
  labels: {component: etcd, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: x}
  ownerReferences: [{apiVersion: v1, kind: Node, name: cp-2, controller: true}]
spec: {nodeName: cp-2, hostNetwork: true, containers: [{name: etcd, command: [etcd]}]}
status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver-cp-2
  namespace: kube-system
  labels: {component: kube-apiserver, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: x}
  ownerReferences: [{apiVersion: v1, kind: Node, name: cp-2, controller: true}]
spec:
  nodeName: cp-2
  hostNetwork: true
  containers: [{name: kube-apiserver, command: [kube-apiserver, '--etcd-servers=https://127.0.0.1:2379']}]
status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-cp-3
  namespace: kube-system
  labels: {component: etcd, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: x}
  ownerReferences: [{apiVersion: v1, kind: Node, name: cp-3, controller: true}]
spec: {nodeName: cp-3, hostNetwork: true, containers: [{name: etcd, command: [etcd]}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver-cp-3
  namespace: kube-system
  labels: {component: kube-apiserver, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: x}
  ownerReferences: [{apiVersion: v1, kind: Node, name: cp-3, controller: true}]
spec:
  nodeName: cp-3
  hostNetwork: true
  containers: [{name: kube-apiserver, command: [kube-apiserver, '--etcd-servers=https://127.0.0.1:2379']}]
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
