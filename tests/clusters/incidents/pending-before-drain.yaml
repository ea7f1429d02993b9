# Pods that were Pending before the drain may take the capacity that a replacement needs.
nodes: [n1, n2, n3]
run:
  app/large: {on: [n1], spec: {containers: [{name: main, resources: {requests: {cpu: "10"}}}]}}
  app/small: {on: [n3], spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  app/other: {on: [n3], spec: {containers: [{name: main, resources: {requests: {cpu: "14"}}}]}}
cases:
  the verdict is unknown if a Pending pod may leave no capacity for the replacement:
    ask: [n1]
    verdict: unknown
    outcome: finishes
    exit: 3
    notAssessed: [where the replacement of deployment/app/large fits]
  a Pending pod does not matter if the replacement still fits:
    {ask: [n3, --pod-selector=app=small], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [not-assessed, replacement-pending]}
---
apiVersion: v1
kind: Pod
metadata: {name: early, namespace: app}
spec: {containers: [{name: main, resources: {requests: {cpu: "8"}}}]}
status: {phase: Pending}
