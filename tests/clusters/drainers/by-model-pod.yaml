# A model pod of GPUStack has no controller. kubectl refuses its node, and kured and Cluster API do not.
nodes: [n1, n2]
namespaces: [app]
cases:
  kubectl refuses the node:
    {ask: [n1], verdict: unsafe, outcome: refused, exit: 1, findings: [drain-refused: unsafe]}
  kured drains the node:
    {ask: [n1, --by, kured], verdict: at-risk, outcome: finishes, exit: 1, findings: [unmanaged-pod: at-risk]}
---
apiVersion: v1
kind: Pod
metadata: {name: qwen-aaaaa, namespace: app, labels: {runtime.gpustack.ai/workload: qwen-aaaaa}}
spec: {nodeName: n1, containers: [{name: app}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
