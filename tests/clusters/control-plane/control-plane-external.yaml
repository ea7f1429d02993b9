# etcd runs outside of the cluster.
nodes: [cp-1, cp-2]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
nodeFields:
  cp-1: {object: {status: {addresses: [{type: InternalIP, address: 10.0.0.1}]}}}
  cp-2: {object: {status: {addresses: [{type: InternalIP, address: 10.0.0.2}]}}}
cases:
  no reboot affects an external etcd:
    {ask: [control-plane], verdict: safe, exit: 0, absent: [etcd-even-members], document: {/store/kind: external, /store/endpoints: [10.9.0.1, 10.9.0.2, 10.9.0.3]}}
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
  containers:
    - name: kube-apiserver
      command: [kube-apiserver, '--etcd-servers=https://10.9.0.1:2379,https://10.9.0.2:2379,https://10.9.0.3:2379']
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
  containers:
    - name: kube-apiserver
      command: [kube-apiserver, '--etcd-servers=https://10.9.0.1:2379,https://10.9.0.2:2379,https://10.9.0.3:2379']
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
