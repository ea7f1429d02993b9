nodes: [n1, n2, n3]
run:
  app/slow: {on: [n1, n2], spec: {terminationGracePeriodSeconds: 3600}}
  app/quick: {on: [n2, n3], spec: {terminationGracePeriodSeconds: 600}}
cases:
  a grace period of an hour is mentioned:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, document: {/drain/why: "1 pod is evicted. Pod app/slow-1-0 may take 60m to stop"}}
  a grace period of ten minutes is not mentioned:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0, document: {/drain/why: 1 pod is evicted}}
  "--grace-period overrides a long grace period":
    {ask: [n1, --grace-period=30], verdict: safe, outcome: finishes, exit: 0, document: {/drain/why: 1 pod is evicted}}
