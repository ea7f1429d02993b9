nodes: [n1, n2, n3, n4]
run:
  app/agent: {on: [n4], spec: {tolerations: [{operator: Exists}]}}
  app/web: {on: [n1, n2]}
  app/held: {on: [n3], pod: {metadata: {finalizers: [example.com/nobody]}}}
  app/operator: {on: [n3], spec: {tolerations: [{operator: Exists}]}}
  app/training: {on: [n1], spec: {containers: [{name: app, resources: {limits: {nvidia.com/gpu: "1"}}}]}}
cases:
  a pod without a controller blocks cluster-autoscaler until it is marked safe-to-evict:
    ask: [n2, --by, cluster-autoscaler]
    verdict: unsafe
    outcome: fails
    exit: 1
    findings: [pod-awaited: unsafe]
    document:
      /ways/0/before: [kubectl annotate pod alone cluster-autoscaler.kubernetes.io/safe-to-evict=true -n app]
  cluster-autoscaler keeps a node whose pods fit on no other node:
    {ask: [n1, --by, cluster-autoscaler], verdict: unsafe, outcome: fails, exit: 1, findings: [gpu-capacity-short: unsafe]}
  the GPU operator evicts only pods with a GPU:
    ask: [n1, --by, gpu-operator]
    verdict: unsafe
    outcome: finishes
    exit: 1
    document: {/steps/0/evictions: 1}
  NVSentinel evicts nothing:
    {ask: [n1, --by, nvsentinel], verdict: unsafe, outcome: hangs, exit: 1, document: {/steps/0/evictions: 0}}
  Rancher does not evict a pod without a controller:
    {ask: [n2, --by, rancher], verdict: unsafe, outcome: hangs, exit: 1, findings: [drain-refused: unsafe]}
  Karpenter does not wait for a pod that a finalizer holds or that tolerates its taint:
    {ask: [n3, --by, karpenter], verdict: at-risk, outcome: finishes, exit: 1, findings: [finalizer-holds-pod: at-risk, replacement-returns: at-risk, single-replica: at-risk]}
  a pod that tolerates Karpenter's taint stops with the machine despite its PDB:
    {ask: [n4, --by, karpenter], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-returns: at-risk]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: agent, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: agent}}}
status: {disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: v1
kind: Service
metadata: {name: agent, namespace: app}
spec: {selector: {app: agent}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110", nvidia.com/gpu: "1"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: alone, namespace: app}
spec: {nodeName: n2, containers: [{name: app}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
