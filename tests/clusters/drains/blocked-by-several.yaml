nodes: [n1, n2, n3, n4, n5]
run:
  app/api: {on: [n1, n2]}
  app/db: {on: [n2]}
  app/web: {on: [n3]}
cases:
  a node that a second PDB blocks gets its own plan:
    ask: [drain-plan, n1, n2]
    verdict: unsafe
    exit: 1
    document: {/blocked/0/ways/0/outcome: finishes, /blocked/1/ways/0/outcome: finishes}
  cluster-autoscaler skips nodes that different PDBs block, and they stay in service:
    ask: [drain-plan, n1, n3, --by, autoscaler]
    verdict: unsafe
    outcome: fails
    exit: 1
    document:
      /headline/text: "cluster-autoscaler leaves out n1, n3 after 2 min: on n1, PDB api (minAvailable 2) never allows an eviction."
      /findings/0/consequence: cluster-autoscaler stops after 2m. n1 stays in service, and api-1-0 keeps running on it
      /settings/0/command: kubectl annotate node n1 n3 cluster-autoscaler.kubernetes.io/scale-down-disabled=true
  the to-do addresses the blocker that the headline names:
    ask: [drain-plan, n3, n4, --by, rancher]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document: {/headline/todo: "let PDB web allow one eviction."}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: api, namespace: app, generation: 1}
spec: {minAvailable: 2, selector: {matchLabels: {app: api}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 2}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app, generation: 1}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {observedGeneration: 1, disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1, expectedPods: 1}
---
apiVersion: v1
kind: Pod
metadata: {name: bare, namespace: app}
spec: {nodeName: n4, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
