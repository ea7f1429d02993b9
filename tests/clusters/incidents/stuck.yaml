nodes: [free, hangs, left, empty]
run:
  app/web: {on: [free, hangs], each: [{}, {}]}
  app/ledger: {on: [hangs]}
  app/api: {on: [left, free]}
cases:
  stuck distinguishes stuck, forgotten and interrupted drains:
    ask: [stuck]
    verdict: unsafe
    exit: 0
    findings: [pdb-blocks-drain: unsafe, node-forgotten: at-risk]
    document:
      /nodes/0/node: hangs
      /nodes/0/state: stuck
      /nodes/0/by: kubectl
      /nodes/0/since: "2026-01-01T00:00:00Z"
      /nodes/0/ways/0/before/0: kubectl rollout restart deployment/ledger -n app
      /nodes/0/ways/0/after/0: kubectl uncordon hangs
      /nodes/1/node: empty
      /nodes/1/state: forgotten
      /nodes/1/left: []
      /nodes/2/node: left
      /nodes/2/state: broken-off
      /nodes/2/since: "2026-01-02T00:00:00Z"
      /nodes/2/left/0/why: null
  stuck fails --fail-on unsafe:
    {ask: [stuck, --fail-on, unsafe], verdict: unsafe, exit: 1, findings: [pdb-blocks-drain: unsafe]}
  accepted findings do not fail --fail-on:
    ask: [stuck, --fail-on, at-risk, --accept, "pdb-blocks-drain,node-forgotten=empty"]
    verdict: safe
    exit: 0
  the verdict is unknown without PDBs:
    {ask: [stuck], without: [PodDisruptionBudget], verdict: unknown, exit: 3, notAssessed: [budgets]}
---
apiVersion: v1
kind: Node
metadata:
  name: hangs
  labels: {kubernetes.io/hostname: hangs}
  managedFields:
    - {manager: kubectl, apiVersion: v1, operation: Update, time: "2026-01-01T00:00:00Z", fieldsV1: {"f:spec": {"f:unschedulable": {}}}}
spec: {unschedulable: true}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: left, labels: {kubernetes.io/hostname: left}}
spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule, timeAdded: "2026-01-02T00:00:00Z"}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: empty, labels: {kubernetes.io/hostname: empty}}
spec: {unschedulable: true}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: ledger}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
