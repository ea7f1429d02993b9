# Behavior up to Kubernetes 1.37. The version comes from the kubelet of n3.
nodes: [n1, n2]
run:
  app/tool: {on: [n1, n1]}
  app/web: {on: [n2, n2, n3]}
cases:
  a PDB that mostly overlaps another keeps its stale status and blocks the drain:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain: unsafe]}
  the drain fails immediately for a pod with two PDBs:
    {ask: [n3], verdict: unsafe, outcome: fails, exit: 1, findings: [pdb-overlap: unsafe]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3}}
status:
  allocatable: {cpu: "16", memory: 64Gi, pods: "110"}
  conditions: [{type: Ready, status: "True"}]
  nodeInfo: {kubeletVersion: v1.37.2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shared, namespace: app, generation: 1}
spec: {minAvailable: 2, selector: {}}
# Written when only the pods of `tool` were Ready.
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 5}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
