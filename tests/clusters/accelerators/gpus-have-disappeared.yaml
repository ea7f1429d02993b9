# After a reboot, g1 offers none of its GPUs. A queue holds the pod for g2.
nodes: [g1, g2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  g1: {labels: {pool: chat}, allocatable: {nvidia.com/gpu: '0'}, object: {status: {capacity: {nvidia.com/gpu: '2'}}}}
  g2: {labels: {pool: batch}, allocatable: {nvidia.com/gpu: '0'}}
run:
  ml/chat:
    on: ['']
    spec: {nodeSelector: {pool: chat}}
    requests: &gpu {nvidia.com/gpu: '1'}
    pod:
      metadata: {creationTimestamp: '2026-03-02T07:00:00Z'}
      status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
  ml/train:
    on: ['']
    spec: {nodeSelector: {pool: batch}, schedulingGates: [{name: kueue.x-k8s.io/admission}]}
    requests: *gpu
    pod:
      metadata: {creationTimestamp: '2026-03-02T07:00:00Z'}
      status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: SchedulingGated, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
cases:
  the model waits for a device plugin:
    ask: [gpu]
    verdict: unsafe
    exit: 0
    findings: [workload-down]
    opens: [chat is down]
    shows: [g1 offers 0 of its 2 nvidia.com/gpu, device plugin on g1]
  a pod in a queue is not stuck:
    {ask: [gpu, g2], verdict: safe, exit: 0, absent: [workload-down, replicas-not-ready]}
