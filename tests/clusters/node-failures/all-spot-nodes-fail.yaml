# A copy of a failed node would be a spot node, too.
nodes: [d1, s1, s2]
nodeFields:
  s1: &spot {labels: {karpenter.sh/capacity-type: spot}, allocatable: {nvidia.com/gpu: '8'}}
  s2: *spot
run:
  app/llm: {on: [s1, s2], requests: {nvidia.com/gpu: '1'}}
  app/web: {on: [s1, s2], spec: {nodeSelector: {karpenter.sh/capacity-type: spot}}}
cases:
  the workloads need other nodes:
    ask: [node-failure, -l, karpenter.sh/capacity-type=spot]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down: unsafe]
    document:
      /findings/0/remedy/text: add a node that can run llm, and that is not a spot node
      /findings/1/remedy/text: let web prefer karpenter.sh/capacity-type=spot instead of requiring it, and keep room for it on other nodes
    hides: [add a node like]
