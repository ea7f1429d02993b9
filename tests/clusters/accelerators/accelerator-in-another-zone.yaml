# A free GPU on a node that the model cannot use.
nodes: []
run:
  ai/model:
    on: [a]
    spec: {nodeSelector: {topology.kubernetes.io/zone: one}, containers: [{name: main, resources: {requests: {nvidia.com/gpu: "1"}}}]}
cases:
  gpu names the real obstacle instead of asking for a free GPU:
    ask: [gpu]
    verdict: at-risk
    exit: 0
    findings: [gpu-capacity-short: at-risk]
    document: {/findings/0/remedy/text: "add a node that it can use, or plan for the outage"}
---
apiVersion: v1
kind: Node
metadata: {name: a, labels: {topology.kubernetes.io/zone: one}}
status: {allocatable: {cpu: '8', pods: '110', nvidia.com/gpu: '1'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: b, labels: {topology.kubernetes.io/zone: two}}
status: {allocatable: {cpu: '8', pods: '110', nvidia.com/gpu: '1'}, conditions: [{type: Ready, status: 'True'}]}
