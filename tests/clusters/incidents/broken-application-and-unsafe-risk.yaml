# web crash-loops, and an unrelated PDB blocks drains.
nodes: [n1, n2, n3]
run:
  shop/web: {on: [n1, n2], waiting: CrashLoopBackOff}
  data/cache: {on: [n1, n2], budget: {minAvailable: 2}}
cases:
  the unsafe risk opens, and the broken application is named:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [pdb-blocks-drain: unsafe]
    opens: [the eviction of cache is blocked]
    shows: [web is down]
    hides: [It is unsafe because]
