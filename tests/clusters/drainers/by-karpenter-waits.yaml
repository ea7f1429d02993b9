# Pods that Karpenter does not evict.
nodes: [n1, n2, n3]
run:
  app/solo: {on: [n1], pod: {metadata: {annotations: {karpenter.sh/do-not-disrupt: "true"}}}}
  app/pair: {on: [n2, n3], pod: {metadata: {annotations: {karpenter.sh/do-not-disrupt: "true"}}}}
cases:
  the plan reports the outage of deleting the only pod:
    ask: [n1, --by, karpenter]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document: {/ways/0/downtime/1: deployment solo (app) has no Ready pod until a replacement is Ready}
  no plan deletes all replicas of a workload:
    ask: [drain-plan, n2, n3, --by, karpenter]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document: {/ways: [], /noWayOut: ["pair: its replacements hold up the next node, too. Change its pod template first"]}
