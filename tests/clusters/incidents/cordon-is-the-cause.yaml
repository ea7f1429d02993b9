nodes: [n1, n2, n3]
nodeFields: {n1: &cordoned {object: {spec: {unschedulable: true}}}, n2: *cordoned}
run:
  shop/web: {on: [n3, n3]}
cases:
  the audit advises no new node:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [replacement-pending]
    shows: [uncordon n1 and n2]
    hides: [add a node]
