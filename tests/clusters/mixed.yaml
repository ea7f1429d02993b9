nodes: [n1, n2, n3]
namespaces: [app]
run:
  app/db: {on: [n1], spec: {schedulerName: another}}
cases:
  a certain failure outranks what is not known:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain: unsafe]}
  without budgets that is not known:
    {ask: [n1], without: [PodDisruptionBudget], verdict: unknown, outcome: unknown, exit: 3, notAssessed: [poddisruptionbudgets]}
  plain deletes go past budgets that nobody read:
    {ask: [n1, --disable-eviction], without: [PodDisruptionBudget], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [poddisruptionbudgets]}
  with a timeout too:
    {ask: [n1, --timeout=30s], without: [PodDisruptionBudget], verdict: unknown, outcome: unknown, exit: 3, notAssessed: [what scheduler another decides, the files hold no poddisruptionbudgets.policy]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
