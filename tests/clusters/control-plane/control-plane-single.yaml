# One control-plane node and one worker.
nodes: [cp-1, w-1]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
nodeFields:
  cp-1: {labels: {node-role.kubernetes.io/control-plane: ''}, object: {status: {addresses: [{type: InternalIP, address: 10.0.0.1}]}}}
  w-1: {object: {status: {addresses: [{type: InternalIP, address: 10.0.0.9}]}}}
cases:
  verify reports a single etcd member, even without GPUStack:
    {ask: [verify], verdict: unsafe, exit: 1, findings: [etcd-single-member: at-risk, install-not-found: info], document: {/checks/0/state: fail, /checks/0/code: etcd-single-member}}
  a single etcd member is at-risk:
    {ask: [control-plane], verdict: at-risk, exit: 0, findings: [etcd-single-member: at-risk]}
  the reboot of the only control-plane node stops the API:
    {ask: [cp-1], verdict: safe, outcome: finishes, exit: 0, document: {/reboot/verdict: unsafe, /reboot/findings/0/code: last-control-plane-node}}
  the reboot of a worker is safe:
    {ask: [w-1], verdict: safe, outcome: finishes, exit: 0, document: {/reboot/verdict: safe, /reboot/findings/0: null}}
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
kind: ConfigMap
metadata: {name: kubeadm-config, namespace: kube-system}
data: {ClusterConfiguration: "controlPlaneEndpoint: \n"}
