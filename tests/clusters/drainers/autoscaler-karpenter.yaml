# Karpenter has a general pool without accelerators, and a GPU pool with a taint. Only n1 has room for guard.
nodes: [system, n1, n2, spot]
nodeFields:
  system: {allocatable: {cpu: "1"}}
  n1: {labels: {karpenter.sh/nodepool: general}}
  n2: {labels: {karpenter.sh/nodepool: general}, allocatable: {cpu: "1"}}
  spot: {labels: {karpenter.sh/nodepool: gpu}, allocatable: {cpu: "1", nvidia.com/gpu: "1"}}
run:
  karpenter/karpenter: {on: [system], labels: {app.kubernetes.io/name: karpenter}}
  policy/guard: {on: [n1], requests: {cpu: "2"}, service: {ports: [{port: 443}]}}
  ai/llm: {on: [spot], requests: {nvidia.com/gpu: "1"}, spec: {tolerations: [{key: gpu, operator: Exists}]}}
  ai/small: {on: [n2]}
lags: true
cases:
  a new node cannot prevent the outage of a webhook:
    {ask: [n1], verdict: unsafe, outcome: finishes, exit: 1, findings: [webhook-unserved: unsafe, replacement-pending: at-risk]}
  a lost GPU node does not have to return:
    {ask: [node-failure, spot], verdict: at-risk, exit: 1, findings: [failure-stays-down: at-risk], shows: [Karpenter adds a node to pool gpu], hides: [spot returns]}
  a pool offers larger instances than it has:
    ask: [rollout-preflight, -n, ai, --with, kubectl set resources deploy/small --requests=cpu=64]
    verdict: at-risk
    exit: 1
    findings: [rollout-stalls: at-risk]
    shows: [to pool general]
  no pool takes a GPU pod without the toleration:
    ask: [rollout-preflight, -n, ai, --with, kubectl set resources deploy/small --limits=nvidia.com/gpu=2]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls: unsafe]
  without NodePools, Karpenter may add any node:
    ask: [rollout-preflight, -n, ai, --with, kubectl set resources deploy/small --limits=nvidia.com/gpu=2]
    without: [NodePool]
    verdict: at-risk
    exit: 1
    findings: [rollout-stalls: at-risk]
    assumed: [nodepools.karpenter.sh]
---
apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: general}
spec: {template: {spec: {requirements: [{key: karpenter.k8s.aws/instance-category, operator: In, values: [c, m, r]}]}}}
---
apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: gpu}
spec: {template: {spec: {taints: [{key: gpu, effect: NoSchedule}]}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: policy, name: guard}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: karpenter}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
