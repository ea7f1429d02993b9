nodes: [n1, n2]
run:
  app/search:
    on: [n1, n2]
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: search}}}
  app/notebook: {on: [n1], pod: {metadata: {annotations: {karpenter.sh/do-not-disrupt: "true"}}}}
cases:
  with kubectl drain, the replacement is Pending until the uncordon:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending]}
  no pod is Pending if the drainer adds a node first:
    ask: [n2, --by, cluster-api]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [replacement-pending]
    document: {/pending: [], /steps/0/pendingPods: {least: 0, most: 0}}
  after a scale-in, the replacement stays Pending and needs one more node:
    ask: [n2, --by, eks-scale-in]
    exit: 1
    verdict: at-risk
    outcome: finishes
    document: {/pending: [app/search-1-1], /moreNodes: 1}
  Karpenter waits for a do-not-disrupt pod:
    ask: [n1, --by, karpenter]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pod-awaited: unsafe]
    document: {/ways/0/before: [kubectl cordon n1, kubectl delete pod notebook-1-0 -n app]}
  a single replica gets no second pod without evidence that it tolerates one:
    ask: [n1, --by, eks]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/ways: [], /noWayOut: ["notebook: it runs one replica, and nothing shows that it tolerates two"]}
