# A model whose replicas fit only partly on the other GPU node.
nodes: []
run:
  ml/llm: {on: [g-1, g-1, g-2], spec: {containers: [{name: main, resources: {requests: {nvidia.com/gpu: "4"}}}]}}
cases:
  the finding says how many pods fit on no other node:
    ask: [gpu, g-1]
    verdict: at-risk
    exit: 0
    findings: [gpu-capacity-short: at-risk]
    document: {/findings/0/message: "without g-1, 1 of 2 pods of llm finds no other node with 4 nvidia.com/gpu"}
---
apiVersion: v1
kind: Node
metadata: {name: g-1, labels: {kubernetes.io/hostname: g-1}}
status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '8'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: g-2, labels: {kubernetes.io/hostname: g-2}}
status: {allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '8'}, conditions: [{type: Ready, status: 'True'}]}
