nodes: [n0, n1, n2, n3, n4, n5, n6, n7, n8, n9]
run:
  app/api: {on: [n0, n1]}
  app/web: {on: [n3, n3]}
cases:
  kubectl evicts the replicas under a PDB one at a time:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0}
  an update that does not drain stops all replicas on the node together:
    {ask: [n3, --by, hyperpod-software], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica]}
  a HyperPod software update takes down the whole group together:
    ask: [drain-plan, n0, n1, --by, hyperpod-software]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/steps/0/nodes: [n0, n1]}
  the headline still reports an accepted outage:
    ask: [n3, --by, hyperpod-software, --accept, single-replica]
    verdict: safe
    outcome: finishes
    exit: 0
    document: {/headline/text: "UpdateClusterSoftware of HyperPod finishes, but web has no Ready pod until a replacement is Ready."}
  batches of one node keep a replica Ready:
    ask: [drain-plan, n0, n1, --by, hyperpod-software, --max-unavailable, "1"]
    verdict: safe
    outcome: finishes
    exit: 0
  Kubespray drains 20% of the nodes at a time:
    ask: [drain-plan, --by, kubespray]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/steps/0/nodes: [n0, n1]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
