nodes: [n1, n2, n3]
nodeFields:
  n2: {object: {spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}, status: {conditions: [{type: Ready, status: Unknown}]}}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    budget: {minAvailable: 1}
    each: [{}, {status: {conditions: [{type: Ready, status: 'False'}]}}]
cases:
  the dead node comes first:
    ask: [drain-preflight, n1]
    verdict: unsafe
    exit: 1
    findings: [pdb-blocks-drain]
    outcome: hangs
    shows: ['To do: bring n2 back']
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack-system}
spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15}
