# How a drain and its uncordon affect the next drain.
nodes: [n1, n2]
run:
  app/one: {on: [n1], spec: {containers: [{name: main, resources: {requests: {cpu: "10"}}}]}}
  app/two: {on: [n1], spec: {containers: [{name: main, resources: {requests: {cpu: "5"}}}]}}
cases:
  the node of a replacement decides what the next drain evicts:
    {ask: [--one-by-one, n1, n2], verdict: at-risk, outcome: finishes, exit: 1, document: {/drain/perNode/1/outcome: finishes, /evictions/2/replacement/certainty: possible, /evictions/3: null}}
---
{apiVersion: v1, kind: Node, metadata: {name: n3, labels: {kubernetes.io/hostname: n3}}, status: {allocatable: {cpu: "12", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
