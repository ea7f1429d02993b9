# The requirements of the only pool exclude instances with GPUs.
nodes: [sys, g1, g2]
nodeFields:
  g1: {labels: {eks.amazonaws.com/nodegroup: gpu}, allocatable: {nvidia.com/gpu: '1'}}
  g2: {labels: {eks.amazonaws.com/nodegroup: gpu}, allocatable: {nvidia.com/gpu: '1'}}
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
metadata: {name: default}
spec: {template: {spec: {requirements: [{key: karpenter.k8s.aws/instance-family, operator: In, values: [m6i, c6i]}]}}}
status: {resources: {}, conditions: [{type: Ready, status: 'True'}]}
