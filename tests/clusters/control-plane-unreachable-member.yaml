# Three control-plane nodes, one of which is unreachable.
nodes: []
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
{apiVersion: v1, kind: Node, metadata: {name: cp-1, labels: {kubernetes.io/hostname: cp-1, node-role.kubernetes.io/control-plane: ""}, annotations: {}}, status: {addresses: [{type: InternalIP, address: 10.0.0.1}], allocatable: {cpu: "8", memory: 32Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: etcd-cp-1, namespace: kube-system, labels: {component: etcd, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-1, controller: true}]}, spec: {nodeName: cp-1, hostNetwork: true, containers: [{name: etcd, command: [etcd]}]}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: kube-apiserver-cp-1, namespace: kube-system, labels: {component: kube-apiserver, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-1, controller: true}]}, spec: {nodeName: cp-1, hostNetwork: true, containers: [{name: kube-apiserver, command: [kube-apiserver, --etcd-servers=https://127.0.0.1:2379]}]}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: cp-2, labels: {kubernetes.io/hostname: cp-2, node-role.kubernetes.io/control-plane: ""}, annotations: {}}, status: {addresses: [{type: InternalIP, address: 10.0.0.2}], allocatable: {cpu: "8", memory: 32Gi, pods: "110"}, conditions: [{type: Ready, status: Unknown}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: etcd-cp-2, namespace: kube-system, labels: {component: etcd, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-2, controller: true}]}, spec: {nodeName: cp-2, hostNetwork: true, containers: [{name: etcd, command: [etcd]}]}, status: {phase: Running, conditions: [{type: Ready, status: "False"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: kube-apiserver-cp-2, namespace: kube-system, labels: {component: kube-apiserver, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-2, controller: true}]}, spec: {nodeName: cp-2, hostNetwork: true, containers: [{name: kube-apiserver, command: [kube-apiserver, --etcd-servers=https://127.0.0.1:2379]}]}, status: {phase: Running, conditions: [{type: Ready, status: "False"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: cp-3, labels: {kubernetes.io/hostname: cp-3, node-role.kubernetes.io/control-plane: ""}, annotations: {}}, status: {addresses: [{type: InternalIP, address: 10.0.0.3}], allocatable: {cpu: "8", memory: 32Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: etcd-cp-3, namespace: kube-system, labels: {component: etcd, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-3, controller: true}]}, spec: {nodeName: cp-3, hostNetwork: true, containers: [{name: etcd, command: [etcd]}]}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: kube-apiserver-cp-3, namespace: kube-system, labels: {component: kube-apiserver, tier: control-plane}, annotations: {kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: v1, kind: Node, name: cp-3, controller: true}]}, spec: {nodeName: cp-3, hostNetwork: true, containers: [{name: kube-apiserver, command: [kube-apiserver, --etcd-servers=https://127.0.0.1:2379]}]}, status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: kubernetes, namespace: default, labels: {kubernetes.io/service-name: kubernetes}}, endpoints: [{addresses: [10.0.0.1, 10.0.0.2, 10.0.0.3]}]}
