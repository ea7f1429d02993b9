# One control-plane node and one worker.
nodes: []
cases:
  verify reports a single etcd member, even without GPUStack:
    {ask: [verify], verdict: at-risk, exit: 1, findings: [etcd-single-member: at-risk, install-not-found: info], document: {/checks/0/state: fail, /checks/0/code: etcd-single-member}}
  a single etcd member is at-risk:
    {ask: [control-plane], verdict: at-risk, exit: 0, findings: [etcd-single-member: at-risk]}
  the reboot of the only control-plane node stops the API:
    {ask: [cp-1], verdict: safe, outcome: finishes, exit: 0, document: {/reboot/verdict: unsafe, /reboot/findings/0/code: last-control-plane-node}}
  the reboot of a worker is safe:
    {ask: [w-1], verdict: safe, outcome: finishes, exit: 0, document: {/reboot/verdict: safe, /reboot/findings/0: null}}
---
{apiVersion: v1, kind: Node, metadata: {name: cp-1, labels: {kubernetes.io/hostname: cp-1, node-role.kubernetes.io/control-plane: ""}, annotations: {}}, status: {addresses: [{type: InternalIP, address: 10.0.0.1}], allocatable: {cpu: "8", memory: 32Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: etcd-cp-1, namespace: kube-system, labels: {component: etcd, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-1, controller: true}]}, spec: {nodeName: cp-1, hostNetwork: true, containers: [{name: etcd, command: [etcd]}]}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: kube-apiserver-cp-1, namespace: kube-system, labels: {component: kube-apiserver, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-1, controller: true}]}, spec: {nodeName: cp-1, hostNetwork: true, containers: [{name: kube-apiserver, command: [kube-apiserver, --etcd-servers=https://127.0.0.1:2379]}]}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: kubernetes, namespace: default, labels: {kubernetes.io/service-name: kubernetes}}, endpoints: [{addresses: [10.0.0.1]}]}
---
{apiVersion: v1, kind: Node, metadata: {name: w-1, labels: {kubernetes.io/hostname: w-1}, annotations: {}}, status: {addresses: [{type: InternalIP, address: 10.0.0.9}], allocatable: {cpu: "8", memory: 32Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: kubeadm-config, namespace: kube-system}, data: {ClusterConfiguration: "controlPlaneEndpoint: \n"}}
