# kubectl waits for the end of the old pod, but not for its replacement.
nodes: [a1, a2, b1, b2, c1, c2, d1, d2, e1, e2, f1, f2, g1, g2]
nodeFields: {d1: {labels: {pool: d}}, d2: {labels: {pool: d}}}
run:
  ml/slow: {on: [a1, a2], startup: 600}
  ml/paced: {on: [b1, b2], startup: 600, budget: {maxUnavailable: 1}}
  ml/quick: {on: [c1, c2], startup: 5}
  ml/pooled: {on: [d1, d2], startup: 600, spec: {nodeSelector: {pool: d}}}
  ml/lingering: {on: [e1, e2], startup: 5, container: &sleeps {lifecycle: {preStop: {sleep: {seconds: 20}}}}}
  ml/ordered: {kind: StatefulSet, on: [f1, f2], startup: 5, container: *sleeps}
  ml/unmeasured: {on: [g1, g2]}
cases:
  without a PDB, and the plan waits long enough:
    {ask: [a1, a2, --max-downtime, 1m], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], hides: [--timeout=10m]}
  within the tolerated time: {ask: [a1, a2, --max-downtime, 20m], verdict: safe, outcome: finishes, exit: 0}
  with a PDB: {ask: [b1, b2], verdict: safe, outcome: finishes, exit: 0}
  with a quick start:
    {ask: [c1, c2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], shows: [scale quick to 3 replicas]}
  with a quick start that is tolerated: {ask: [c1, c2, --max-downtime, 1m], verdict: safe, outcome: finishes, exit: 0}
  without room for a replacement, a PDB is not advised:
    {ask: [d1, d2], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe], hides: [add a PDB]}
  with a preStop hook that outlasts the start: {ask: [e1, e2], verdict: safe, outcome: finishes, exit: 0}
  with a grace period that cuts the hook short:
    {ask: [e1, e2, --grace-period, "3"], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk]}
  a StatefulSet replaces its pod only after the hook:
    {ask: [f1, f2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk]}
  with a start of unknown length:
    {ask: [g1, g2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], shows: [an unknown time]}
