nodes: [n1, n2, n3, n4]
run:
  app/held: {on: [n1, n4], pod: {metadata: {finalizers: [example.com/backup]}}}
  app/ending: {on: [n2, n4], spec: {volumes: [{name: scratch, emptyDir: {}}]}, pod: {metadata: {deletionTimestamp: "2026-01-01T00:00:00Z"}}}
  app/ended: {on: [n3, n4]}
cases:
  an unknown finalizer may hang the drain:
    {ask: [n1], verdict: at-risk, outcome: hangs, exit: 1, findings: [finalizer-holds-pod: at-risk], document: {/drain/certainty: possible}}
  a possible hang is still reported as possible without PDBs:
    ask: [n1]
    without: [PodDisruptionBudget]
    verdict: unknown
    outcome: hangs
    exit: 3
    notAssessed: [poddisruptionbudgets]
    shows:
      - Draining n1 may hang, provided that no PDB protects held.
      - finalizer example.com/backup
  a possible hang passes --fail-on unsafe:
    {ask: [n1, --fail-on, unsafe], verdict: at-risk, outcome: hangs, exit: 0, findings: [finalizer-holds-pod: at-risk]}
  a pod that is already Terminating may hang the drain:
    {ask: [n2], verdict: at-risk, outcome: hangs, exit: 1, findings: [stuck-terminating: at-risk]}
  without a capture time, it is unknown how long a pod has been Terminating:
    {ask: [n2, --skip-wait-for-delete-timeout=60, --delete-emptydir-data=false], verdict: unknown, outcome: unknown, exit: 3, notAssessed: [how long pod ending-1-0 has been Terminating]}
  "--skip-wait-for-delete-timeout skips a pod that stays Terminating":
    {ask: [n1, --skip-wait-for-delete-timeout=60], verdict: at-risk, outcome: finishes, exit: 1, findings: [finalizer-holds-pod]}
  a --timeout that expires before the pod is skipped stops the drain:
    {ask: [n1, --skip-wait-for-delete-timeout=60, --timeout=80s], verdict: at-risk, outcome: hangs, exit: 1, findings: [finalizer-holds-pod]}
  a --timeout that expires after the pod is skipped lets the drain finish:
    {ask: [n1, --skip-wait-for-delete-timeout=60, --timeout=100s], verdict: at-risk, outcome: finishes, exit: 1, findings: [finalizer-holds-pod: at-risk]}
  a controller that is being deleted creates no replacement:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, findings: [orphaned-pod: at-risk], document: {/evictions/0/replacement/outcome: none}}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: ended-1, namespace: app, deletionTimestamp: "2026-01-01T00:00:00Z", finalizers: [foregroundDeletion]}
spec: {replicas: 2, selector: {matchLabels: {app: ended}}, template: {metadata: {labels: {app: ended}}, spec: {containers: [{name: main}]}}}
