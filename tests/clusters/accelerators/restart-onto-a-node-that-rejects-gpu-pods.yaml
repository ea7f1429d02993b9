# Only g2 has free GPUs, and its kubelet rejected the last pod that asked for them.
nodes: [g1, g2]
allNodes: {allocatable: {nvidia.com/gpu: '8'}}
run:
  ml/rerank: {on: [g1], budget: {minAvailable: 1}, container: {resources: {requests: {nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}}
  ci/runner:
    on: [g2]
    kind: Pod
    container: {resources: {requests: {nvidia.com/gpu: '8'}, limits: {nvidia.com/gpu: '8'}}}
    pod: {status: {phase: Failed, reason: UnexpectedAdmissionError}}
cases:
  no plan counts on it: {ask: [g1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], hides: [nothing goes down]}
