# A pod of model is Pending. Of the two cordoned nodes, only gpu2 could take it.
nodes: [cpu1, gpu1, gpu2]
nodeFields:
  cpu1: {object: {spec: {unschedulable: true}}}
  gpu1: {allocatable: {nvidia.com/gpu: '1'}}
  gpu2: {allocatable: {nvidia.com/gpu: '2'}, object: {spec: {unschedulable: true}}}
run:
  ai/model:
    on: [gpu1, '']
    container: {resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}}
    budget: {minAvailable: 1}
    each:
      - {}
      - status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}
cases:
  a drain offers only the node with a GPU:
    {ask: [gpu1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], shows: [uncordon gpu2], hides: [uncordon cpu1]}
  so does each drain:
    {ask: [--each], verdict: unsafe, exit: 1, findings: [pdb-blocks-drain], shows: [uncordon gpu2], hides: [uncordon cpu1]}
