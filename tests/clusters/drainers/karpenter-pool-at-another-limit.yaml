# The pool is at its CPU limit, and the pod requests only a GPU. Karpenter compares every limit with the new node's capacity.
nodes: [sys, g1, g2]
nodeFields:
  g1: {labels: {karpenter.sh/nodepool: gpu}, allocatable: {nvidia.com/gpu: '1'}}
  g2: {labels: {karpenter.sh/nodepool: gpu}, allocatable: {nvidia.com/gpu: '1'}}
run:
  karpenter/karpenter: {on: [sys], selector: {app.kubernetes.io/name: karpenter}, startup: 20}
  ai/llm: {on: [g1, g2], container: {resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}}, startup: 20}
cases:
  no node is added:
    ask: [g1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{gpu-capacity-short: at-risk}]
---
apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: gpu}
spec: {template: {spec: {requirements: []}}, limits: {cpu: '32'}}
status: {resources: {cpu: '32', nodes: '2'}, conditions: [{type: Ready, status: 'True'}]}
