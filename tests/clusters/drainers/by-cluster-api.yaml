# Cluster API's drain label, and machines that have died.
nodes: [n1, n2, n3, n4, n5, dead, limited]
run:
  app/batch: {on: [n1, n5], labels: {cluster.x-k8s.io/drain: wait-completed}}
  app/report: {on: [n2, limited], labels: {cluster.x-k8s.io/drain: WaitCompleted}}
  app/db: {on: [n3], labels: {cluster.x-k8s.io/drain: skip}}
  app/web: {on: [dead, n4, n5]}
  app/held: {on: [dead, n5], labels: {cluster.x-k8s.io/drain: wait-completed}, each: [{metadata: {finalizers: [example.com/nobody]}}]}
cases:
  Cluster API waits for a pod labeled wait-completed:
    {ask: [n1, --by, cluster-api], verdict: unsafe, outcome: hangs, exit: 1, findings: [pod-awaited: unsafe], document: {/steps/0/evictions: 0}}
  Cluster API also accepts the label value WaitCompleted:
    {ask: [n2, --by, cluster-api], verdict: unsafe, outcome: hangs, exit: 1, findings: [pod-awaited: unsafe]}
  the Machine's timeout ends the wait:
    ask: [limited, --by, cluster-api]
    verdict: unsafe
    outcome: finishes
    exit: 1
    document: {/findings/0/message: "report-1-1 is deleted after 10 min, before it has finished"}
  a skipped pod ends with the machine despite its PDB:
    {ask: [n3, --by, cluster-api], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [pdb-blocks-drain]}
  Cluster API does not wait for the pods of an unreachable node:
    {ask: [dead, --by, cluster-api], verdict: safe, outcome: finishes, exit: 0, absent: [node-not-responding, pod-awaited]}
  Karpenter does not wait for the pods of an unreachable node:
    {ask: [dead, --by, karpenter], verdict: safe, outcome: finishes, exit: 0, absent: [node-not-responding]}
  kured waits for the pods of an unreachable node:
    {ask: [dead, --by, kured], verdict: unsafe, outcome: hangs, exit: 1, findings: [node-not-responding: unsafe]}
  a scale-in adds no node, and states its assumptions:
    ask: [n4, --by, cluster-api-scale-in]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /extraNodes: 0
      /assumed/0/what: "for a scale-in of Cluster API, its Machines have no nodeDrainTimeout, and that no MachineDrainRule or exclude-node-draining annotation applies"
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
status: {disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: v1
kind: Node
metadata: {name: dead, labels: {kubernetes.io/hostname: dead}}
spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "Unknown"}]}
---
apiVersion: v1
kind: Node
metadata: {name: limited, labels: {kubernetes.io/hostname: limited}, annotations: {cluster.x-k8s.io/machine: m1, cluster.x-k8s.io/cluster-namespace: app}}
spec: {}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: m1, namespace: app}
spec: {deletion: {nodeDrainTimeoutSeconds: 600}}
