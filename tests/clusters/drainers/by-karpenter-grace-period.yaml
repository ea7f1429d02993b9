nodes: [n1, n2, n3]
run:
  app/ledger: {on: [n1]}
  app/notebook: {on: [n2], pod: {metadata: {annotations: {karpenter.sh/do-not-disrupt: "true"}}}}
cases:
  Karpenter deletes a blocked pod after the terminationGracePeriod of the NodeClaim:
    ask: [n1, --by, karpenter]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [eviction-bypasses-budget: unsafe]
    document: {/by/patienceMinutes: 60, /by/end: breaks, /forced/0/pod: ledger-1-0, /settings: []}
  Karpenter deletes a do-not-disrupt pod after the terminationGracePeriod:
    ask: [n2, --by, karpenter]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [pod-awaited: unsafe]
    document: {/forced/0/pod: notebook-1-0}
  a blocked pod does not prevent drift if the NodeClaim has a terminationGracePeriod:
    {ask: [n1, --by, karpenter-drift], verdict: unsafe, outcome: finishes, exit: 1, document: {/forced/0/pod: ledger-1-0}}
  stuck says when Karpenter will delete the pods:
    ask: [stuck]
    verdict: unsafe
    exit: 0
    document: {/nodes/0/node: n1, /nodes/0/state: stuck, /nodes/0/givesUp: {at: "2026-01-03T01:00:00Z", then: deletes-pods}}
  without NodeClaims, Karpenter is assumed to wait indefinitely:
    ask: [n1, --by, karpenter]
    without: [NodeClaim]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain: unsafe]
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1, karpenter.sh/nodepool: apps}, deletionTimestamp: "2026-01-03T00:00:00Z"}
spec: {taints: [{key: karpenter.sh/disrupted, effect: NoSchedule}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: karpenter.sh/v1
kind: NodeClaim
metadata: {name: apps-1}
spec: {terminationGracePeriod: 1h}
status: {nodeName: n1}
---
apiVersion: karpenter.sh/v1
kind: NodeClaim
metadata: {name: apps-2}
spec: {terminationGracePeriod: 1h}
status: {nodeName: n2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ledger, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: ledger}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
