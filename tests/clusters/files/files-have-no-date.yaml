nodes: [n1]
run:
  app/web: {on: [''], pod: {status: {phase: Pending, conditions: []}}}
cases:
  nothing shows that the outage ends: {ask: [audit], verdict: unsafe, exit: 1, findings: [workload-down: at-risk]}
