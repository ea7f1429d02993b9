# The Cluster Autoscaler of GKE has no Deployment. Its status lists the pool l4, and the pool a100 at its maximum.
nodes: [n1, n2]
nodeFields:
  n1: {labels: {cloud.google.com/gke-nodepool: l4}, allocatable: {nvidia.com/gpu: "1"}}
  n2: {labels: {cloud.google.com/gke-nodepool: a100}, allocatable: {nvidia.com/gpu: "2"}}
run:
  ai/small: {on: [n1], requests: {nvidia.com/gpu: "1"}}
  ai/large: {on: [n2], requests: {nvidia.com/gpu: "2"}}
cases:
  the surge pod may get a new node:
    ask: [rollout-preflight, deployment/small, -n, ai]
    verdict: at-risk
    exit: 1
    findings: [rollout-stalls: at-risk]
    shows: [the Cluster Autoscaler adds a node to pool l4]
    hides: [kubectl patch]
  a group at its maximum gets no node:
    {ask: [rollout-preflight, deployment/large, -n, ai], verdict: unsafe, exit: 1, findings: [rollout-stalls: unsafe]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cluster-autoscaler-status, namespace: kube-system}
data:
  status: |
    autoscalerStatus: Running
    nodeGroups:
    - {name: gke-prod-l4-1a2b3c4d-grp, health: {cloudProviderTarget: 1, maxSize: 4}}
    - {name: gke-prod-a100-5e6f7a8b-grp, health: {cloudProviderTarget: 1, maxSize: 1}}
