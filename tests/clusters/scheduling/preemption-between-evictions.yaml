# n2 is full, so the replacement of agent preempts a pod there. The scheduler prefers the younger pod of api, unless
# api's PDB is used up. If it takes the pod of web before the second eviction of web, that eviction is rejected.
nodes: [n1, n2]
nodeFields: {n2: {allocatable: {cpu: 200m}}}
run:
  app/agent: {on: [n1], requests: &small {cpu: 100m}, spec: {priority: 1000}}
  app/api: {on: [n1, n2], requests: *small, budget: {minAvailable: 1}, pod: {status: {startTime: "2026-01-02T00:00:00Z"}}}
  app/web: {on: [n1, n1, n2], requests: *small, budget: {minAvailable: 1}, pod: {status: {startTime: "2026-01-01T00:00:00Z"}}}
cases:
  the drain may hang:
    ask: [n1, --fail-on, blocked]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain: at-risk]
    document: {/drain/certainty: possible}
