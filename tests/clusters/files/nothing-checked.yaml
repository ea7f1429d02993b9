# A cluster without PDBs, leases, accelerators or a visible control plane.
nodes: [n1, n2]
run:
  vault/vault: {on: [n1], kind: StatefulSet, object: {spec: {updateStrategy: {type: OnDelete}}}}
cases:
  pdb has a row for the workload: {ask: [pdb, -A], verdict: safe, exit: 0, shows: [SKIPPED Nothing was checked, vault], hides: [SAFE]}
  leases: {ask: [leases, -A], verdict: safe, exit: 0, shows: [SKIPPED Nothing was checked], hides: [SAFE]}
  gpu: {ask: [gpu], verdict: safe, exit: 0, shows: [SKIPPED Nothing was checked], hides: [SAFE]}
  a rollout that replaces no pod:
    {ask: [rollout-preflight, sts/vault, -n, vault], verdict: safe, exit: 0, shows: [SKIPPED Nothing was checked], hides: [SAFE]}
  a change that restarts nothing was checked:
    ask: [rollout-preflight, -n, vault, --with, kubectl label sts vault team=a]
    verdict: safe
    exit: 0
    shows: [SAFE No workload restarts]
