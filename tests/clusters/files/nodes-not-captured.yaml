# Pods without their Nodes, as in the output of `kubectl get all` and in backups.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n2], spec: {nodeSelector: {kubernetes.io/os: linux}}}
  app/db: {on: [n1]}
cases:
  without Nodes, the node is inferred from its pods and the verdict is provisional:
    ask: [n1]
    without: [Node, PodDisruptionBudget]
    verdict: unknown
    exit: 3
    findings: [not-assessed]
    absent: [node-not-responding]
    outcome: unknown
    document:
      /provided/verdict: at-risk
      /provided/outcome: finishes
      /provided/what/0: the evicted pods fit on other nodes
  without Nodes, --each gives a provisional verdict for each inferred node:
    ask: [--each]
    without: [Node]
    verdict: unknown
    exit: 3
    document: {/nodes/0/provided/verdict: at-risk, /nodes/1/provided/verdict: safe}
  without Nodes, a node that no pod names is a usage error:
    ask: [n3]
    without: [Node]
    exit: 2
    says: "the files hold no nodes, and no pod that is on n3"
