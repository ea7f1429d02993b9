nodes: [n1, n2, n3]
namespaces: [app]
run:
  app/db: {on: [n1], spec: {schedulerName: another}}
cases:
  a certain failure outranks an unknown:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain: unsafe]}
  the outcome is unknown without PDBs:
    {ask: [n1], without: [PodDisruptionBudget], verdict: unknown, outcome: unknown, exit: 3, notAssessed: [poddisruptionbudgets]}
  with --disable-eviction, the drain finishes but the verdict is unknown without PDBs:
    {ask: [n1, --disable-eviction], without: [PodDisruptionBudget], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [poddisruptionbudgets]}
  with --timeout, both the custom scheduler and the unread PDBs are not assessed:
    ask: [n1, --timeout=30s]
    without: [PodDisruptionBudget]
    verdict: unknown
    outcome: unknown
    exit: 3
    notAssessed: [what scheduler another decides, the files hold no poddisruptionbudgets.policy]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
