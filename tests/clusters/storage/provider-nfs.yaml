# NFS servers behind a Service, behind a load balancer, and on n3 itself. All users run on n4.
nodes: [n1, n2, n3, n4, n5]
nodeFields: {n3: {address: 10.1.0.3}}
run:
  storage/nfs: {on: [n1], startup: 20, service: {ports: [{port: 2049}]}}
  storage/outer: {on: [n2], startup: 20}
  app/gpustack-server: {on: [n4], kind: StatefulSet, mounts: [data], spec: {containers: [{name: gpustack-server}]}}
  app/cms: {on: [n4], mounts: [uploads]}
  ai/llm: {on: [n4], mounts: [models]}
claims:
  app/data: {nfs: {server: nfs.storage.svc.cluster.local}}
  app/uploads: {nfs: {server: 192.0.2.7}}
  ai/models: {nfs: {server: 10.1.0.3}}
cases:
  --max-downtime does not cover a hanging GPUStack server:
    {ask: [node-failure, n1, --max-downtime, 15m], verdict: at-risk, exit: 1, findings: [dependency-outage: at-risk]}
  the address of a load balancer is followed:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [dependency-outage: at-risk], shows: [cms hangs]}
  the users of a node's export hang until it returns:
    {ask: [node-failure, n3], verdict: unsafe, exit: 1, findings: [dependency-outage: unsafe], shows: [llm hangs]}
  a drain leaves a node's export running, and the reboot does not:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0, document: {/reboot/findings/0/code: dependency-outage}, shows: [llm]}
  a node that exports nothing fails safely:
    {ask: [node-failure, n5], verdict: safe, exit: 0}
  unread volumes may be on the NFS server that fails:
    {ask: [node-failure, n1, --accept, failure-outage=nfs], without: [PersistentVolume], verdict: unknown, exit: 3, notAssessed: [persistentvolumes]}
  unread volumes may be on the NFS server that is drained:
    {ask: [n1, --accept, single-replica=nfs], without: [PersistentVolume], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [persistentvolumes]}
  unread volumes do not matter if no provider is drained:
    {ask: [n5], without: [PersistentVolume], verdict: safe, outcome: finishes, exit: 0}
---
apiVersion: v1
kind: Service
metadata: {name: outer, namespace: storage}
spec: {type: LoadBalancer, selector: {app: outer}, ports: [{port: 2049}]}
status: {loadBalancer: {ingress: [{ip: 192.0.2.7}]}}
