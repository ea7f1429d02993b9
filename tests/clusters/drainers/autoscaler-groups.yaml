# The Cluster Autoscaler manages only the group eks-cpu. The GPU node is on the premises.
nodes: [system, n1, hybrid]
nodeFields:
  system: {allocatable: {cpu: "1"}}
  n1: {labels: {eks.amazonaws.com/nodegroup: cpu}}
  hybrid: {allocatable: {cpu: "1", nvidia.com/gpu: "1"}}
run:
  kube-system/cluster-autoscaler: {on: [system], spec: {containers: [{name: main, command: [./cluster-autoscaler, "--nodes=1:5:eks-cpu"]}]}}
  ai/llm: {on: [hybrid], requests: {nvidia.com/gpu: "1"}}
  app/api: {on: [n1], requests: {cpu: "4"}}
  app/strict: {on: [n1], requests: {cpu: "4"}, budget: {maxUnavailable: 0}}
  app/pair: {on: [n1, n1], requests: {cpu: "2"}, budget: {minAvailable: 1}}
cases:
  a node outside the groups is not replaced:
    {ask: [node-failure, hybrid], verdict: unsafe, exit: 1, findings: [failure-stays-down: unsafe], hides: [adds a node]}
  a node of a group may be replaced:
    {ask: [node-failure, n1], verdict: at-risk, exit: 1, findings: [failure-stays-down: at-risk], shows: [adds a node to pool cpu]}
  a new node may end the wait for a PDB:
    ask: [n1, --pod-selector, app=pair]
    verdict: at-risk
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain: at-risk]
    document: {/drain/certainty: possible}
  a new node does not help a PDB that never allows an eviction:
    {ask: [n1, --pod-selector, app=strict], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain: unsafe]}
