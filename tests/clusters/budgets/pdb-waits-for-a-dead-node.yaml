# The third pod of web is on a node that does not respond.
nodes: [n1, n2, n3]
nodeFields:
  n3:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
      status: {conditions: [{type: Ready, status: Unknown}]}
run:
  app/web:
    on: [n1, n2, n3]
    each: [{}, {}, {status: {conditions: [{type: Ready, status: "False"}]}}]
cases:
  a plan advises the return of the node first:
    ask: [drain-plan, n1]
    verdict: unsafe
    exit: 1
    findings: [pdb-blocks-drain: unsafe]
    shows: ["To do: bring n3 back"]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
status: {currentHealthy: 2, desiredHealthy: 2, expectedPods: 3, disruptionsAllowed: 0}
