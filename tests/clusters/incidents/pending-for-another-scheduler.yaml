# A Pending pod of another scheduler also competes for capacity, unless it fits on no node.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2], spec: {containers: [{name: main, resources: {requests: {cpu: "7"}}}]}}
  app/fills: {on: [n3], spec: {nodeSelector: {kubernetes.io/hostname: n3}, containers: [{name: main, resources: {requests: {cpu: "14"}}}]}}
cases:
  the verdict is unknown if a pod of another scheduler may take the capacity:
    {ask: [n1], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [where the replacement of deployment/app/web fits]}
---
apiVersion: v1
kind: Pod
metadata: {name: gang, namespace: app}
spec: {schedulerName: volcano, containers: [{name: main, resources: {requests: {cpu: "6"}}}]}
status: {phase: Pending}
---
apiVersion: v1
kind: Pod
metadata: {name: giant, namespace: app}
spec: {schedulerName: volcano, containers: [{name: main, resources: {requests: {cpu: "100"}}}]}
status: {phase: Pending}
