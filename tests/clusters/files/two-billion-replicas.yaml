# The API server accepts any 32-bit count.
nodes: [n1, n2, n3]
run:
  app/huge: {on: [n1, n1], object: {spec: {replicas: 2000000000}}, replicaSet: {spec: {replicas: 2000000000}}}
  app/web: {on: [n2]}
cases:
  the audit names it, and answers for the rest:
    {ask: [audit], verdict: unknown, exit: 3, notAssessed: [the rollout of huge], shows: [run 2 replicas of web]}
  placement names it:
    {ask: [placement], verdict: unknown, exit: 3, notAssessed: [the rollout of huge], shows: [huge is 2/]}
  no plan adds a replica:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], hides: ['2000000001']}
