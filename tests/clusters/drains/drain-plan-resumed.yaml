# An interrupted maintenance: one node is cordoned, and a replica waits for its uncordon.
nodes: [w-1, w-3]
run:
  app/crane:
    on: [w-1, w-3, w-2]
    each: [{}, {}, {spec: {nodeName: ""}, status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable}]}}]
    spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: crane}}}]}}}
cases:
  drain-plan starts with the node that is already cordoned:
    ask: [drain-plan]
    exit: 0
    verdict: safe
    document: {/steps/0/nodes: [w-2], /steps/2/number: 3, /blocked: [], /baseline/1/cordoned: true, /steps/1/waits/0: kubectl rollout status deployment/crane -n app --timeout=30m}
---
apiVersion: v1
kind: Node
metadata: {name: w-2, labels: {kubernetes.io/hostname: w-2}}
spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: crane, namespace: app}
spec: {minAvailable: 2, selector: {matchLabels: {app: crane}}}
status: {disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 3}
