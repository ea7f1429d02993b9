# Two control-plane nodes. The API endpoint is the address of the first.
nodes: [cp-1, cp-2]
allNodes: {labels: {node-role.kubernetes.io/control-plane: ''}, allocatable: {cpu: '8', memory: 32Gi}}
nodeFields:
  cp-1: {object: {status: {addresses: [{type: InternalIP, address: 10.0.0.1}]}}}
  cp-2: {object: {status: {addresses: [{type: InternalIP, address: 10.0.0.2}]}}}
cases:
  two etcd members tolerate no failure:
    ask: [control-plane]
    verdict: at-risk
    exit: 0
    findings: [etcd-quorum-at-edge: at-risk, etcd-even-members: info, endpoint-not-load-balanced: at-risk]
    document: {/nodes/0/endpoint: true, /nodes/1/endpoint: false}
  a drain is safe, and the reboot after it is not:
    {ask: [cp-1], verdict: safe, outcome: finishes, exit: 0, document: {/reboot/verdict: unsafe, /reboot/findings/0/code: etcd-quorum-lost, /reboot/findings/1/code: api-endpoint-on-node}}
  the API endpoint is not reported for the second node:
    {ask: [cp-2], verdict: safe, outcome: finishes, exit: 0, document: {/reboot/verdict: unsafe, /reboot/findings/1: null}}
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
kind: ConfigMap
metadata: {name: kubeadm-config, namespace: kube-system}
data: {ClusterConfiguration: 'controlPlaneEndpoint: 10.0.0.1:6443

      '}
