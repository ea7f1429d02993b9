# Results for partial captures of a cluster.
nodes: [n1, n2]
run:
  app/web:
    on: [n1]
  app/api:
    on: [n2]
cases:
  without PDBs, the result includes a provisional verdict that assumes there are none:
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
  without PDBs, --each gives a provisional result for each node:
    ask: [--each]
    without: [PodDisruptionBudget]
    verdict: unknown
    exit: 3
    document:
      /provided/verdict: at-risk
      /nodes/0/provided/outcome: finishes
  a complete capture leaves nothing unassessed:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    absent: [not-assessed]
  gpu needs no pods if no node has an accelerator:
    ask: [gpu]
    without: [Pod]
    verdict: safe
    exit: 0
