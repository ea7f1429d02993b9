nodes: [n1, n2, n3]
run:
  app/web: {on: [n1], spec: {nodeSelector: {kubernetes.io/hostname: n1}}}
  app/db: {on: [n2]}
  kube-system/cluster-autoscaler: {on: [n3]}
cases:
  the finding for a Pending replacement mentions cluster-autoscaler:
    {ask: [n1], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe], document: {/findings/0/evidence/1: "Deployment kube-system/cluster-autoscaler may add a node, which the verdict does not assume"}}
  a replacement that fits on another node is not reported as Pending:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [replacement-pending]}
