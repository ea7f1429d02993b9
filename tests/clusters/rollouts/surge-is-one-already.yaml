nodes: [n1, n2]
run:
  app/web: {on: [n1], object: {spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}}}}
cases:
  the fix is maxUnavailable:
    ask: [rollout-preflight, -A]
    verdict: at-risk
    exit: 1
    findings: [single-replica]
    shows: [set maxUnavailable to 0]
