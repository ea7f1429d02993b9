# redis crash-loops, and so api fails its readiness probe.
nodes: [n1, n2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  shop/api:
    on: [n1, n2]
    pod: {status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:40:00Z'}]}}
  shop/redis: {on: [n1], waiting: CrashLoopBackOff}
cases:
  the crash comes first:
    {ask: [audit], verdict: at-risk, exit: 1, findings: [workload-down], opens: [redis is down]}
