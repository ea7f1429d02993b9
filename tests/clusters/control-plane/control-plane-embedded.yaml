# k3s embeds etcd in its servers, and marks the members with node annotations.
nodes: [s-1, s-2, s-3, s-4]
allNodes: {labels: {node-role.kubernetes.io/etcd: 'true'}, allocatable: {cpu: '8', memory: 32Gi}}
nodeFields:
  s-1:
    object:
      metadata: {annotations: {etcd.k3s.cattle.io/node-name: s-1}}
      status:
        addresses: [{type: InternalIP, address: 10.0.0.1}]
        conditions: [{type: Ready, status: 'True'}, {type: EtcdIsVoter, status: 'True'}]
  s-2:
    object:
      metadata: {annotations: {etcd.k3s.cattle.io/node-name: s-2}}
      status:
        addresses: [{type: InternalIP, address: 10.0.0.2}]
        conditions: [{type: Ready, status: 'True'}, {type: EtcdIsVoter, status: 'True'}]
  s-3:
    object:
      metadata: {annotations: {etcd.k3s.cattle.io/node-name: s-3}}
      status:
        addresses: [{type: InternalIP, address: 10.0.0.3}]
        conditions: [{type: Ready, status: 'True'}, {type: EtcdIsVoter, status: 'True'}]
  s-4:
    object:
      metadata: {annotations: {etcd.k3s.cattle.io/node-name: s-4}}
      status:
        addresses: [{type: InternalIP, address: 10.0.0.4}]
        conditions: [{type: Ready, status: 'True'}, {type: EtcdIsVoter, status: 'False', reason: MemberIsLearner}]
cases:
  three embedded etcd members are found without etcd pods:
    {ask: [control-plane], verdict: safe, exit: 0, document: {/store/voters: 3}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: kubernetes, namespace: default, labels: {kubernetes.io/service-name: kubernetes}}
endpoints: [{addresses: [10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.0.4]}]
