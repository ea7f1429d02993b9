# k3s embeds etcd in its servers, and marks the members with node annotations.
nodes: []
cases:
  three embedded etcd members are found without etcd pods:
    {ask: [control-plane], verdict: safe, exit: 0, document: {/store/voters: 3}}
---
{apiVersion: v1, kind: Node, metadata: {name: s-1, labels: {kubernetes.io/hostname: s-1, node-role.kubernetes.io/etcd: "true"}, annotations: {etcd.k3s.cattle.io/node-name: s-1}}, status: {addresses: [{type: InternalIP, address: 10.0.0.1}], allocatable: {cpu: "8", memory: 32Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}, {type: EtcdIsVoter, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: s-2, labels: {kubernetes.io/hostname: s-2, node-role.kubernetes.io/etcd: "true"}, annotations: {etcd.k3s.cattle.io/node-name: s-2}}, status: {addresses: [{type: InternalIP, address: 10.0.0.2}], allocatable: {cpu: "8", memory: 32Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}, {type: EtcdIsVoter, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: s-3, labels: {kubernetes.io/hostname: s-3, node-role.kubernetes.io/etcd: "true"}, annotations: {etcd.k3s.cattle.io/node-name: s-3}}, status: {addresses: [{type: InternalIP, address: 10.0.0.3}], allocatable: {cpu: "8", memory: 32Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}, {type: EtcdIsVoter, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: s-4, labels: {kubernetes.io/hostname: s-4, node-role.kubernetes.io/etcd: "true"}, annotations: {etcd.k3s.cattle.io/node-name: s-4}}, status: {addresses: [{type: InternalIP, address: 10.0.0.4}], allocatable: {cpu: "8", memory: 32Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}, {type: EtcdIsVoter, status: "False", reason: MemberIsLearner}]}}
---
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: kubernetes, namespace: default, labels: {kubernetes.io/service-name: kubernetes}}, endpoints: [{addresses: [10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4]}]}
