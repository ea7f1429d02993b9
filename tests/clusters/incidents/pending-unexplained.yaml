# A pod that the scheduler marked Unschedulable, although it fits on a node according to the objects that were read.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2, n3]
    each: [{}, {}, {spec: {nodeName: ""}, status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: no disk}]}}]
cases:
  the outcome is unknown if the drain waits for the Pending pod:
    {ask: [n1], verdict: unknown, outcome: unknown, exit: 3, notAssessed: ["whether pod app/web-1-2, which is Pending, gets a node"]}
  drain-plan is unknown even if it starts with another node:
    {ask: [drain-plan], verdict: unknown, exit: 3, document: {/steps/0/nodes: [n3], /steps/1/verdict: unknown}}
  a drain that does not wait for the Pending pod finishes:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
status: {disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 3}
