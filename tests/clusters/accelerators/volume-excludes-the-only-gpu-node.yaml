# g2 is the only other node with a GPU. It is full, so the scheduler does not mention that it cannot use the volume.
nodes: [g1, g2, cpu]
nodeFields:
  g1: {labels: {zone: a}, allocatable: {nvidia.com/gpu: "1"}}
  g2: {labels: {zone: b}, allocatable: {nvidia.com/gpu: "1"}}
  cpu: {labels: {zone: a}}
run:
  ai/llm: {on: [g1], requests: {nvidia.com/gpu: "1"}, mounts: [weights]}
  ai/other: {on: [g2], requests: {nvidia.com/gpu: "1"}}
claims:
  ai/weights: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [a]}]}]}}}
cases:
  a drain blames the volume:
    {ask: [g1], verdict: unsafe, outcome: finishes, exit: 1, findings: [volume-pinned: unsafe], absent: [gpu-capacity-short]}
  an answer from files says that it took them to hold all pods:
    {ask: [node-failure, cpu], partial: true, verdict: safe, exit: 0, shows: [the files hold all pods of the cluster]}
