# The files have no ServiceAccount, PriorityClass or RuntimeClass, so they are incomplete despite --complete.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n1], spec: {serviceAccountName: web, priorityClassName: high, runtimeClassName: kata}}
cases:
  classes that running pods use are assumed to exist, even with --complete:
    {ask: [n1, --complete], without: [PriorityClass, RuntimeClass, ServiceAccount], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk],
     absent: [replacement-not-created],
     assumed: [priorityclasses, runtimeclasses]}
