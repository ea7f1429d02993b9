# The provider runs the control plane.
nodes: []
cases:
  no node affects a managed control plane:
    {ask: [control-plane], verdict: safe, exit: 0, absent: [etcd-single-member, not-assessed], document: {/store/kind: provider}}
---
apiVersion: v1
kind: Node
metadata: {name: w-1, labels: {kubernetes.io/hostname: w-1}, annotations: {}}
status:
  addresses: [{type: InternalIP, address: 10.0.0.9}]
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: kubernetes, namespace: default, labels: {kubernetes.io/service-name: kubernetes}}
endpoints: [{addresses: [172.16.0.1, 172.16.0.2]}]
