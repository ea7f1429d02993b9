# n1 is cordoned, so the new pods start on n2.
nodes: [n1, n2]
nodeFields:
  n1: {object: {spec: {unschedulable: true}}}
run:
  app/web:
    on: [n1, n1]
    requests: {cpu: '1'}
    object: {spec: {strategy: {rollingUpdate: {maxSurge: 2, maxUnavailable: 0}}}}
cases:
  the summary names the node:
    {ask: [rollout-preflight, deployment/web, -n, app], verdict: safe, exit: 0, shows: ['Afterwards, both replicas run on n2']}
