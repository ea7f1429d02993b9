# A Pending pod is nominated for n2, where its victim is Terminating.
nodes: [n1, n2]
run:
  app/web: {on: [n1], spec: {containers: [{name: main, resources: {requests: {cpu: "2"}}}]}}
cases:
  the verdict is unknown if a nominated pod may take the capacity:
    {ask: [n1], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [where the replacement of deployment/app/web fits]}
---
apiVersion: v1
kind: Pod
metadata: {name: urgent, namespace: app}
spec: {priority: 1000, nodeSelector: {kubernetes.io/hostname: n2}, containers: [{name: main, resources: {requests: {cpu: "15"}}}]}
status: {phase: Pending, nominatedNodeName: n2}
---
apiVersion: v1
kind: Pod
metadata: {name: gives-way, namespace: app, deletionTimestamp: "2026-01-01T10:00:00Z"}
spec: {nodeName: n2, containers: [{name: main, resources: {requests: {cpu: "4"}}}]}
status: {phase: Running}
