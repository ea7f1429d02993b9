# Two control-plane nodes. The API endpoint is the address of the first.
nodes: []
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
{apiVersion: v1, kind: Node, metadata: {name: cp-1, labels: {kubernetes.io/hostname: cp-1, node-role.kubernetes.io/control-plane: ""}, annotations: {}}, status: {addresses: [{type: InternalIP, address: 10.0.0.1}], allocatable: {cpu: "8", memory: 32Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: etcd-cp-1, namespace: kube-system, labels: {component: etcd, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-1, controller: true}]}, spec: {nodeName: cp-1, hostNetwork: true, containers: [{name: etcd, command: [etcd]}]}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: kube-apiserver-cp-1, namespace: kube-system, labels: {component: kube-apiserver, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-1, controller: true}]}, spec: {nodeName: cp-1, hostNetwork: true, containers: [{name: kube-apiserver, command: [kube-apiserver, --etcd-servers=https://127.0.0.1:2379]}]}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: cp-2, labels: {kubernetes.io/hostname: cp-2, node-role.kubernetes.io/control-plane: ""}, annotations: {}}, status: {addresses: [{type: InternalIP, address: 10.0.0.2}], allocatable: {cpu: "8", memory: 32Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: etcd-cp-2, namespace: kube-system, labels: {component: etcd, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-2, controller: true}]}, spec: {nodeName: cp-2, hostNetwork: true, containers: [{name: etcd, command: [etcd]}]}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: kube-apiserver-cp-2, namespace: kube-system, labels: {component: kube-apiserver, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-2, controller: true}]}, spec: {nodeName: cp-2, hostNetwork: true, containers: [{name: kube-apiserver, command: [kube-apiserver, --etcd-servers=https://127.0.0.1:2379]}]}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: kubernetes, namespace: default, labels: {kubernetes.io/service-name: kubernetes}}, endpoints: [{addresses: [10.0.0.1, 10.0.0.2]}]}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: kubeadm-config, namespace: kube-system}, data: {ClusterConfiguration: "controlPlaneEndpoint: 10.0.0.1:6443\n"}}
