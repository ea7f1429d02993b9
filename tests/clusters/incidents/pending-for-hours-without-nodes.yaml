# web started three hours after server became unschedulable.
nodes: [n1]
run:
  ml/web: {on: [n1], startup: 10}
  ml/server:
    on: ['']
    requests: {nvidia.com/gpu: '1'}
    pod:
      metadata: {creationTimestamp: '2025-12-31T21:00:00Z'}
      status:
        phase: Pending
        conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2025-12-31T21:00:00Z'}]
cases:
  the other pods date the capture:
    {ask: [audit], without: [Node], verdict: unknown, exit: 3, findings: [workload-down], shows: [server is down]}
