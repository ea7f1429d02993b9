# Only one of two replacements fits. One is certain to stay Pending, but not which one.
nodes: [n1, n2, n3, n4, n5]
run:
  app/a: {on: [n1, n3], spec: &large {containers: [{name: main, resources: {requests: {cpu: "7"}}}]}}
  app/b: {on: [n1, n4], spec: *large}
  app/fills: {on: [n3, n4], spec: {containers: [{name: main, resources: {requests: {cpu: "9"}}}]}}
  app/half: {on: [n2], spec: {containers: [{name: main, resources: {requests: {cpu: "5"}}}]}}
cases:
  one of two workloads is left with one of its two replicas:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk]}
  a Job cannot restart until the uncordon:
    {ask: [n5], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk, job-interrupted: info]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, namespace: app}
spec: {template: {metadata: {labels: {app: train}}, spec: {restartPolicy: Never, containers: [{name: main, resources: {requests: {cpu: "12"}}}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: train-1, namespace: app, labels: {app: train}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, uid: "", controller: true}]}
spec: {nodeName: n5, restartPolicy: Never, containers: [{name: main, resources: {requests: {cpu: "12"}}}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
