# g3 offers 4 GPUs, but its kubelet rejected the last six pods that asked for one. The replacement of chat fits only there.
nodes: [s1, s2, g1, g2, g3]
nodeFields: {g1: {allocatable: {nvidia.com/gpu: '4'}}, g2: {allocatable: {nvidia.com/gpu: '4'}}, g3: {allocatable: {nvidia.com/gpu: '4'}}}
run:
  ai/chat:
    on: [g1, g2]
    container: {resources: {requests: {nvidia.com/gpu: '4'}, limits: {nvidia.com/gpu: '4'}}}
    startup: 240
    service: {ports: [{port: 8000, targetPort: 8000}]}
    budget: {maxUnavailable: 1}
  ci/gpu-runner:
    on: [g3, g3, g3, g3, g3, g3]
    kind: Pod
    owner: actions.github.com/v1alpha1/EphemeralRunner
    selector: {app: runner}
    container: {resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}}
    spec: {restartPolicy: Never}
    pod:
      status:
        phase: Failed
        reason: UnexpectedAdmissionError
        message: 'Pod was rejected: Allocate failed due to device plugin GetPreferredAllocation rpc failed with err: GPU is lost, which is unexpected'
cases:
  the node does not count:
    ask: [node-failure, g1]
    verdict: at-risk
    exit: 1
    findings: [{failure-fewer-replicas: at-risk}]
    shows: [UnexpectedAdmissionError]
