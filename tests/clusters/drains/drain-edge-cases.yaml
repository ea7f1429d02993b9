# Edge cases: an empty nodeName, a timeout before the next eviction retry, and a Pending pod that competes with a replacement.
nodes: [n1, n4]
run:
  app/named: {on: [n1], spec: {nodeName: ""}}
  app/slow: {on: [n4, n4]}
cases:
  an empty nodeName does not pin the replacement:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [replacement-pending]}
  a PDB may fail the drain if the timeout expires before the retry:
    {ask: [n4, --timeout=5s], verdict: at-risk, outcome: fails, exit: 1, findings: [pdb-blocks-drain: at-risk], document: {/drain/certainty: possible}}
  a Pending pod of a Job may take the capacity that a replacement needs:
    {ask: [n2], verdict: safe, outcome: finishes, exit: 0, document: {/evictions/0/replacement/outcome: pending, /evictions/0/replacement/certainty: possible}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: slow, namespace: app}, spec: {minAvailable: 1, selector: {matchLabels: {app: slow}}}}
---
{apiVersion: v1, kind: Node, metadata: {name: n2, labels: {only: job}}, status: {allocatable: {cpu: "1", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
{apiVersion: v1, kind: Node, metadata: {name: n3, labels: {only: job}}, status: {allocatable: {cpu: "1", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: j, namespace: app}
spec:
  parallelism: 2
  completions: 5
  template:
    metadata: {labels: {app: j}}
    spec: {nodeSelector: {only: job}, restartPolicy: Never, containers: [{name: main, resources: {requests: {cpu: '1'}}}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: j-a
  namespace: app
  labels: {app: j}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: j, uid: '', controller: true}]
spec: {nodeName: n2, nodeSelector: {only: job}, containers: [{name: main, resources: {requests: {cpu: '1'}}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: j-b
  namespace: app
  labels: {app: j}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: j, uid: '', controller: true}]
spec: {nodeSelector: {only: job}, containers: [{name: main, resources: {requests: {cpu: '1'}}}]}
status: {phase: Pending}
