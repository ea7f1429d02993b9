# Replicas without a PDB, which can be evicted together.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n1]}
  app/api: {on: [n2, n3]}
cases:
  the fix for replicas on one node is a spread:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [single-replica: at-risk]
    document: {/findings/0/remedy/text: "add a topology spread constraint to web. This change restarts web"}
  drain-plan puts the nodes of the two replicas in separate steps:
    ask: [drain-plan, n2, n3, --max-unavailable, "2"]
    verdict: safe
    exit: 0
    document: {/steps/0/nodes: [n2], /steps/1/nodes: [n3], /neverTogether/0/nodes: [n2, n3], /neverTogether/0/why: "api may lose all replicas: they take an unknown time to start, and no PDB makes the next drain wait"}
