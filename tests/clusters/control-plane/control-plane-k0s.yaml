# k0s lists its members as custom resources.
nodes: []
cases:
  k0s controllers that are nodes count as etcd members:
    {ask: [control-plane], verdict: safe, exit: 0, document: {/store/voters: 3}}
  the reboot of one controller leaves exactly a quorum:
    {ask: [c-1], verdict: safe, outcome: finishes, exit: 0, document: {/reboot/findings/0/code: etcd-quorum-at-edge}}
  the verdict is unknown without EtcdMembers:
    {ask: [control-plane], without: [EtcdMember], verdict: unknown, exit: 3, document: {/findings/0/evidence/0: "where etcd and the API servers run: the files hold no etcdmembers.etcd.k0sproject.io"}}
---
apiVersion: v1
kind: Node
metadata: {name: c-1, labels: {kubernetes.io/hostname: c-1, node-role.kubernetes.io/control-plane: 'true'}}
status:
  addresses: [{type: InternalIP, address: 10.0.0.1}]
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
  nodeInfo: {kubeletVersion: v1.36.2+k0s}
---
apiVersion: v1
kind: Node
metadata: {name: c-2, labels: {kubernetes.io/hostname: c-2, node-role.kubernetes.io/control-plane: 'true'}}
status:
  addresses: [{type: InternalIP, address: 10.0.0.2}]
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
  nodeInfo: {kubeletVersion: v1.36.2+k0s}
---
apiVersion: v1
kind: Node
metadata: {name: c-3, labels: {kubernetes.io/hostname: c-3, node-role.kubernetes.io/control-plane: 'true'}}
status:
  addresses: [{type: InternalIP, address: 10.0.0.3}]
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
  nodeInfo: {kubeletVersion: v1.36.2+k0s}
---
{apiVersion: etcd.k0sproject.io/v1beta1, kind: EtcdMember, metadata: {name: c-1}, status: {peerAddress: 10.0.0.1, conditions: [{type: Joined, status: "True"}]}}
---
{apiVersion: etcd.k0sproject.io/v1beta1, kind: EtcdMember, metadata: {name: c-2}, status: {peerAddress: 10.0.0.2, conditions: [{type: Joined, status: "True"}]}}
---
{apiVersion: etcd.k0sproject.io/v1beta1, kind: EtcdMember, metadata: {name: c-3}, status: {peerAddress: 10.0.0.3, conditions: [{type: Joined, status: "True"}]}}
---
{apiVersion: etcd.k0sproject.io/v1beta1, kind: EtcdMember, metadata: {name: gone}, status: {peerAddress: 10.0.0.4, conditions: [{type: Joined, status: "False"}]}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: kubernetes, namespace: default, labels: {kubernetes.io/service-name: kubernetes}}
endpoints: [{addresses: [10.0.0.1, 10.0.0.2, 10.0.0.3]}]
