# The workloads of n1 stay down because it has the only API server.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n1]}
  app/registry: {on: [n1, n1]}
cases:
  the audit names the API server first:
    ask: [audit]
    verdict: unsafe
    exit: 1
    document: {/risks/0/cause: control-plane-lost, /risks/0/workloads/1/kind: Deployment}
    shows: [API server, 2 workloads stay down]
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver-n1
  namespace: kube-system
  labels: {component: kube-apiserver, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: mirror}
  ownerReferences: [{apiVersion: v1, kind: Node, name: n1, controller: true}]
spec: {nodeName: n1, containers: [{name: kube-apiserver, image: kube-apiserver}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
