nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2, n3]}
  app/ledger: {on: [n2]}
cases:
  kured waits for ever, and no other node reboots:
    ask: [drain-plan, --by, kured]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain: unsafe]
    document:
      /done: {least: 0, most: 2}
      /ways/0/before/0: kubectl patch pdb ledger -n app --type=merge -p '{"spec":{"maxUnavailable":null,"minAvailable":0}}'
      /ways/0/after/0: kubectl patch pdb ledger -n app --type=merge -p '{"spec":{"maxUnavailable":null,"minAvailable":1}}'
  an EKS node group update gives up:
    ask: [drain-plan, --by, eks]
    verdict: unsafe
    outcome: fails
    exit: 1
    document: {/by/patienceMinutes: 15, /done: {least: 0, most: 2}, /steps/1/outcome: hangs, /steps/2/outcome: finishes}
  GKE deletes the pod past its budget, and again where it lands on a node whose turn is still to come:
    ask: [drain-plan, --by, gke]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [eviction-bypasses-budget: unsafe]
    absent: [pdb-blocks-drain]
    document: {/forced/0/pod: ledger-1-0, /waitsMinutes: {least: 60, most: 180}}
  AKS does not begin with a budget that never allows an eviction, wherever its pods are:
    {ask: [n1, --by, aks], verdict: unsafe, outcome: refused, exit: 1, findings: [pdb-blocks-drain: unsafe], document: {/steps: []}}
  cluster-autoscaler leaves the node out:
    {ask: [n1, n2, --by, cluster-autoscaler], verdict: unsafe, outcome: fails, exit: 1, document: {/done: {least: 1, most: 1}}}
  a node without it goes well, and by another name of the drainer, too:
    {ask: [n1, --by, capi], verdict: safe, outcome: finishes, exit: 0, document: {/by/name: cluster-api, /extraNodes: 1}}
  a row for each node:
    ask: [--each, --by, eks]
    verdict: unsafe
    exit: 1
    document: {/by/name: eks, /nodes/0/node: n2, /nodes/0/outcome: fails, /nodes/1/outcome: finishes}
  without --by the answer is that for kubectl, and the other one stands beside it:
    ask: [n2]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document: {/otherDrainers/0/name: eks, /otherDrainers/0/outcome: fails}
  with the strategy MINIMAL the new node comes last:
    {ask: [n1, --by, eks-minimal], outcome: finishes, verdict: safe, exit: 0, document: {/by/newNode: last, /extraNodes: 0, /pending: []}}
  a name in capitals is the same one:
    {ask: [n1, --by, EKS], outcome: finishes, verdict: safe, exit: 0, document: {/by/name: eks}}
  one that nobody knows is refused:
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
