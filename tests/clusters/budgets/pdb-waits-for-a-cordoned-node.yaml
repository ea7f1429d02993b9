# The third pod of web is Pending, because n3 is cordoned and each pod needs its own node.
nodes: [n1, n2, n3]
nodeFields:
  n3: {object: {spec: {unschedulable: true}}}
run:
  app/web:
    on: [n1, n2, n3]
    requests: {cpu: "10"}
    each: [{}, {}, {spec: {nodeName: ""}, status: {phase: Pending, conditions: []}}]
cases:
  the table of all drains does not advise a weaker PDB:
    ask: [--each]
    verdict: unsafe
    exit: 1
    findings: [pdb-blocks-drain: unsafe]
    shows: ["To do: uncordon n3"]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
status: {currentHealthy: 2, desiredHealthy: 2, expectedPods: 3, disruptionsAllowed: 0}
