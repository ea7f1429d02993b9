# The feature gates of Karpenter are not read.
nodes: [n1, n2]
allNodes: {labels: {karpenter.sh/nodepool: default}}
run:
  app/db: {kind: StatefulSet, on: [n1]}
cases:
  the advice names NodeRepair:
    {ask: [node-failure, n1], verdict: unsafe, exit: 1, findings: [failure-stays-down], shows: [NodeRepair], hides: [no change prevents that]}
