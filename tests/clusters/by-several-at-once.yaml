nodes: [n0, n1, n2, n3, n4, n5, n6, n7, n8, n9]
run:
  app/api: {on: [n0, n1]}
  app/web: {on: [n3, n3]}
cases:
  kubectl evicts the replicas under a PDB in turn:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0}
  an update that does not drain stops them together:
    {ask: [n3, --by, hyperpod-software], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica]}
  it takes the whole group at once:
    ask: [drain-plan, n0, n1, --by, hyperpod-software]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/steps/0/nodes: [n0, n1]}
  an outage that is accepted is not denied:
    ask: [n3, --by, hyperpod-software, --accept, single-replica]
    verdict: safe
    outcome: finishes
    exit: 0
    document: {/headline/text: "UpdateClusterSoftware of HyperPod finishes, but web has no Ready pod until a replacement is Ready."}
  batches of one keep a replica:
    ask: [drain-plan, n0, n1, --by, hyperpod-software, --max-unavailable, "1"]
    verdict: safe
    outcome: finishes
    exit: 0
  Kubespray takes a fifth of the nodes at once:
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
