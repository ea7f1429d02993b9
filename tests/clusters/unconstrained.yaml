# No service account of the namespace and no class of any name: such files are not complete, though they claim it.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n1], spec: {serviceAccountName: web, priorityClassName: high, runtimeClassName: kata}}
cases:
  "what files that claim to be complete cannot tell is told by the pods":
    {ask: [n1, --complete], without: [PriorityClass, RuntimeClass, ServiceAccount], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk],
     absent: [replacement-not-created],
     assumed: [priorityclasses, runtimeclasses]}
