nodes: [n1, n2, n3]
nodeFields: {n1: &cordoned {object: {spec: {unschedulable: true}}}, n2: *cordoned}
run:
  shop/api:
    on: [n2, '']
    requests: {cpu: '10'}
    each: [{}, {status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}}]
  shop/large: {on: [n3], requests: {cpu: '10'}}
cases:
  pdb names the drain and the cordon:
    ask: [pdb]
    verdict: unsafe
    exit: 0
    findings: [pdb-holds-pods: unsafe]
    opens: [The drain of n2 hangs on PDB api, n1 is cordoned]
    shows: [kubectl uncordon n1]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: shop}
spec: {minAvailable: 1, selector: {matchLabels: {app: api}}}
status: {expectedPods: 2, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
