# Time-slicing has changed the label since the pod was scheduled.
nodes: [g1, g2]
allNodes: {labels: {nvidia.com/gpu.product: T4-SHARED}}
run:
  ml/asr: {on: [g1], spec: {nodeSelector: {nvidia.com/gpu.product: T4}}}
cases:
  a failure names both values:
    {ask: [node-failure, g1], verdict: unsafe, exit: 1, findings: [failure-stays-down], shows: [gpu.product=T4, T4-SHARED], hides: [add a node]}
  so does a drain: {ask: [g1], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending], shows: [T4-SHARED]}
