# Annotations on nodes and pods that prevent an autoscaler from removing a node.
nodes: [kept, pinned, n1, n2, n3, n4, n5]
run:
  app/only: {on: [kept]}
  app/web: {on: [pinned, n4, n5]}
  app/train: {on: [n1, n5], pod: {metadata: {annotations: {karpenter.sh/do-not-disrupt: 876000h}}, status: {startTime: "2020-01-01T00:00:00Z"}}}
  app/warmed: {on: [n2, n5], pod: {metadata: {annotations: {karpenter.sh/do-not-disrupt: 30m}}, status: {startTime: "2020-01-01T00:00:00Z"}}}
  app/batch: {on: [n3, n5], pod: {metadata: {annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: on-completion}}}}
cases:
  cluster-autoscaler keeps a node whose scale-down is disabled:
    {ask: [kept, --by, cluster-autoscaler], verdict: safe, outcome: finishes, exit: 0, findings: [drain-refused: info], absent: [single-replica], document: {/steps: []}}
  cluster-autoscaler still removes the nodes without the annotation:
    {ask: [drain-plan, kept, n4, --by, cluster-autoscaler], verdict: safe, outcome: finishes, exit: 0, document: {/steps/0/nodes: [n4], /done/most: 1}}
  Karpenter ignores the scale-down-disabled annotation:
    {ask: [kept, --by, karpenter-drift], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk]}
  Karpenter does not replace a drifted node with do-not-disrupt:
    {ask: [pinned, --by, karpenter-drift], verdict: at-risk, outcome: fails, exit: 1, findings: [drain-refused: at-risk], document: {/steps: []}}
  Karpenter drains an expired node despite do-not-disrupt:
    {ask: [pinned, --by, karpenter], verdict: safe, outcome: finishes, exit: 0}
  do-not-disrupt protects a pod for a duration:
    ask: [n1, --by, karpenter]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pod-awaited: unsafe]
    document: {/drain/why: "train-1-0 (app) is not evicted before 2119-12-08T00:00:00Z (karpenter.sh/do-not-disrupt)"}
  a do-not-disrupt duration also blocks drift:
    {ask: [n1, --by, karpenter-drift], verdict: unsafe, outcome: fails, exit: 1, findings: [pod-awaited: unsafe]}
  an expired duration protects nothing:
    {ask: [n2, --by, karpenter], verdict: safe, outcome: finishes, exit: 0, absent: [pod-awaited]}
  cluster-autoscaler waits for a pod with safe-to-evict=on-completion:
    ask: [n3, --by, cluster-autoscaler]
    verdict: unsafe
    outcome: fails
    exit: 1
    findings: [pod-awaited: unsafe]
    document:
      /ways/0/before: [kubectl annotate pod batch-1-0 cluster-autoscaler.kubernetes.io/safe-to-evict=true --overwrite -n app]
---
apiVersion: v1
kind: Node
metadata: {name: kept, labels: {kubernetes.io/hostname: kept}, annotations: {cluster-autoscaler.kubernetes.io/scale-down-disabled: "true"}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: pinned, labels: {kubernetes.io/hostname: pinned}, annotations: {karpenter.sh/do-not-disrupt: "true"}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
