nodes: [n1, n2]
run:
  app/webhook: {on: [n1], waiting: CrashLoopBackOff}
  app/api: {on: [n1], object: {spec: {strategy: {type: Recreate}}}}
cases:
  its name keeps its case:
    {ask: [placement], verdict: unsafe, exit: 0, findings: [workload-down], opens: [webhook is down]}
  any other first word is capitalized:
    ask: [rollout-preflight, -n, app, --with, 'kubectl set image deployment/api *=api:2 -n app']
    verdict: at-risk
    exit: 1
    findings: [single-replica]
    shows: ['With this change, api']
