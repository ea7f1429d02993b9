nodes: [n1]
run:
  app/web:
    on: [n1, n1, n1]
    spec:
      containers: [{name: main, resources: {requests: {cpu: "1"}}}]
      tolerations: [{key: score, operator: Gt, value: "3", effect: NoSchedule}]
cases:
  the verdict is unknown if only a mixed outcome of two unknowns is harmful:
    {ask: [n1], verdict: unknown, outcome: unknown, exit: 3, notAssessed: [Ring ring, deployment/app/web]}
---
# Whether the taint is tolerated depends on the server's version.
apiVersion: v1
kind: Node
metadata: {name: n2}
spec: {taints: [{key: score, value: "5", effect: NoSchedule}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
# This node fits two pods. If the Ring's replacement takes one slot, the PDB of web never recovers.
apiVersion: v1
kind: Node
metadata: {name: n4, labels: {role: ring}}
spec: {}
status: {allocatable: {cpu: "2", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: ring-0, namespace: app, ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: ring, controller: true}]}
spec: {nodeName: n1, nodeSelector: {role: ring}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
