nodes: [n1, n2]
allNodes: {object: {spec: {taints: [{key: team, value: ai, effect: NoSchedule}]}}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    budget: {minAvailable: 1}
cases:
  the fix is a toleration:
    ask: [placement]
    verdict: at-risk
    exit: 0
    findings: [taint-not-tolerated]
    shows: [tolerate the taint team]
    hides: [add a node]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack-system}
spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15}
