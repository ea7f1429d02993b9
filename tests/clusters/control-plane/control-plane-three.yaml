# Three kubeadm control-plane nodes, each with an etcd member.
nodes: [cp-1, cp-2, cp-3]
allNodes: {labels: {node-role.kubernetes.io/control-plane: ''}, allocatable: {cpu: '8', memory: 32Gi}}
nodeFields:
  cp-1: {object: {status: {addresses: [{type: InternalIP, address: 10.0.0.1}]}}}
  cp-2: {object: {status: {addresses: [{type: InternalIP, address: 10.0.0.2}]}}}
  cp-3: {object: {status: {addresses: [{type: InternalIP, address: 10.0.0.3}]}}}
cases:
  any one control-plane node can be rebooted:
    {ask: [control-plane], verdict: safe, exit: 0, absent: [etcd-quorum-at-edge], document: {/store/voters: 3, /store/quorum: 2, /nodes/0/reboot/verdict: safe}}
  the reboot of two control-plane nodes loses the quorum:
    ask: [control-plane, cp-1, cp-2]
    verdict: unsafe
    exit: 1
    findings: [etcd-quorum-lost: unsafe]
    document: {/reboot/verdict: unsafe, /reboot/findings/0/code: etcd-quorum-lost}
  a reboot that leaves exactly a quorum is only an info:
    {ask: [cp-1], verdict: safe, outcome: finishes, exit: 0, document: {/reboot/verdict: safe, /reboot/findings/0/code: etcd-quorum-at-edge, /reboot/findings/0/severity: info}}
  an unknown node is a usage error:
    {ask: [control-plane, cp-9], exit: 2, says: there is no node cp-9}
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
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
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
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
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
