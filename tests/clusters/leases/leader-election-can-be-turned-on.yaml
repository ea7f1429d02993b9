nodes: [n1, n2]
run:
  app/gate: {on: [n1], container: {args: [--leader-elect=false]}}
cases:
  the fix names the flag:
    ask: [audit]
    verdict: at-risk
    exit: 1
    findings: [single-replica]
    shows: [--leader-elect=true]
    hides: [No change removes]
