# A second replica of metrics would take the only room for a pod of batch, which runs on neither of its nodes.
nodes: [n1, n2, n3, n4]
run:
  kube-system/metrics: {on: [n1], labels: {app: metrics, app.kubernetes.io/name: metrics-server}, requests: {cpu: "7"}}
  team/batch: {on: [n3, n4], requests: {cpu: "10"}}
cases:
  a replica that harms another workload gets no command:
    {ask: [audit], verdict: at-risk, exit: 1, findings: [single-replica], absent: [replacement-pending], hides: [kubectl scale]}
  the replica would leave a replacement Pending:
    {ask: [audit, --with, kubectl scale deployment/metrics -n kube-system --replicas=2], verdict: unsafe, exit: 1, findings: [replacement-pending]}
