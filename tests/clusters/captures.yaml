# What people have of a cluster, and what that tells.
nodes: [n1, n2]
run:
  app/web:
    on: [n1]
  app/api:
    on: [n2]
cases:
  without budgets the answer begins with what holds if there are none:
    ask: [n1]
    without: [PodDisruptionBudget]
    verdict: unknown
    outcome: unknown
    exit: 3
    findings: [not-assessed]
    document:
      /provided/verdict: at-risk
      /provided/outcome: finishes
      /provided/what/0: no PDB protects web
  each node says the same:
    ask: [--each]
    without: [PodDisruptionBudget]
    verdict: unknown
    exit: 3
    document:
      /provided/verdict: at-risk
      /nodes/0/provided/outcome: finishes
  what is known provides nothing:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    absent: [not-assessed]
  nobody uses accelerators where no node has any:
    ask: [gpu]
    without: [Pod]
    verdict: safe
    exit: 0
