nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2, n3]}
  app/ledger: {on: [n2]}
cases:
  kured waits indefinitely, and no other node reboots:
    ask: [drain-plan, --by, kured]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain: unsafe]
    document:
      /done: {least: 0, most: 2}
      /ways/0/before/0: kubectl patch pdb ledger -n app --type=json -p '[{"op":"test","path":"/spec/minAvailable","value":1},{"op":"add","path":"/spec/minAvailable","value":0}]'
      /ways/0/after/0: kubectl patch pdb ledger -n app --type=json -p '[{"op":"test","path":"/spec/minAvailable","value":0},{"op":"add","path":"/spec/minAvailable","value":1}]'
  an EKS node group update gives up:
    ask: [drain-plan, --by, eks]
    verdict: unsafe
    outcome: fails
    exit: 1
    document: {/by/patienceMinutes: 15, /done: {least: 0, most: 2}, /steps/1/outcome: hangs, /steps/2/outcome: finishes}
  GKE deletes the pod despite its PDB, and again if it moves to a node that is drained later:
    ask: [drain-plan, --by, gke]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [eviction-bypasses-budget: unsafe]
    absent: [pdb-blocks-drain]
    document: {/forced/0/pod: ledger-1-0, /waitsMinutes: {least: 60, most: 180}}
  AKS refuses to start if any PDB in the cluster never allows an eviction:
    {ask: [n1, --by, aks], verdict: unsafe, outcome: refused, exit: 1, findings: [pdb-blocks-drain: unsafe], document: {/steps: []}}
  cluster-autoscaler skips the blocked node:
    {ask: [n1, n2, --by, cluster-autoscaler], verdict: unsafe, outcome: fails, exit: 1, document: {/done: {least: 1, most: 1}}}
  an unblocked node is safe, and --by accepts an alias:
    {ask: [n1, --by, capi], verdict: safe, outcome: finishes, exit: 0, document: {/by/name: cluster-api, /extraNodes: 1}}
  "--each reports the drainer's outcome for every node":
    ask: [--each, --by, eks]
    verdict: unsafe
    exit: 1
    document: {/by/name: eks, /nodes/0/node: n2, /nodes/0/outcome: fails, /nodes/1/outcome: finishes}
  without --by, the result is for kubectl and also lists the detected drainer:
    ask: [n2]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document: {/otherDrainers/0/name: eks, /otherDrainers/0/outcome: fails}
  the EKS strategy MINIMAL adds the new node last:
    {ask: [n1, --by, eks-minimal], outcome: finishes, verdict: safe, exit: 0, document: {/by/newNode: last, /extraNodes: 0, /pending: []}}
  the drainer name is case-insensitive:
    {ask: [n1, --by, EKS], outcome: finishes, verdict: safe, exit: 0, document: {/by/name: eks}}
  an unknown drainer is a usage error:
    {ask: [n1, --by, nobody], exit: 2, says: "possible values: eks"}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2, eks.amazonaws.com/nodegroup: apps}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: ledger}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
