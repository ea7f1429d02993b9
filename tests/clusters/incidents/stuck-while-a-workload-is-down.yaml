# n1 is drained, and the replacement of web fits only there.
nodes: [n1, n2]
nodeFields: {n1: {labels: {disk: fast}, object: {spec: {unschedulable: true}}}}
run:
  app/web: {on: [""], unready: true, spec: {nodeSelector: {disk: fast}}, pod: {status: {phase: Pending}}}
cases:
  stuck names the workload:
    {ask: [stuck], verdict: at-risk, exit: 0, findings: [replicas-not-ready: at-risk], shows: [web has no Ready pod now]}
