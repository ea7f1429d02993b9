# Up to GPUStack 2.2.1, the suffix of an instance has capitals. The pods request no GPU.
nodes: [g1, g2]
allNodes: {labels: {nvidia.com/gpu.present: 'true'}, allocatable: {nvidia.com/gpu: '1'}}
run:
  ai/gpustack-worker: {kind: DaemonSet, on: [g1, g2]}
  ai/qwen-aq7lc: {kind: Pod, on: [g1], selector: {runtime.gpustack.ai/workload: qwen-aQ7Lc}}
  ai/qwen-xk2pb: {kind: Pod, on: [g2], selector: {runtime.gpustack.ai/workload: qwen-Xk2pB}}
cases:
  the other replica answers: {ask: [node-failure, g1], verdict: safe, exit: 0, hides: [qwen-aQ7Lc]}
  the next node waits for the load:
    ask: [g1, g2, --one-by-one, '--pod-selector=!runtime.gpustack.ai/workload']
    verdict: safe
    outcome: finishes
    exit: 0
    shows: [--wait-until-loaded ai/qwen=2]
    hides: [--for=condition=Ready, move it first]
  a plan waits for the load:
    ask: [drain-plan, '--pod-selector=!runtime.gpustack.ai/workload']
    verdict: safe
    exit: 0
    document: {/steps/0/waits: [kubectl gpustack-ha drain --wait-until-loaded ai/qwen=2]}
  a plan without the selector names it:
    {ask: [drain-plan], verdict: unsafe, exit: 1, findings: [drain-refused], shows: [To plan the nodes that serve models]}
  kured does not wait for the load:
    {ask: [drain-plan, --by, kured], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk]}
  the model holds the driver:
    {ask: [drain-plan, --by, gpu-operator], verdict: at-risk, outcome: finishes, exit: 1, findings: [pod-awaited: at-risk]}
