# Each Job has one retry, and its replacement can only go to the node that is drained next.
nodes: [n1, n2]
namespaces: [app]
cases:
  one eviction uses the retry:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, findings: [job-interrupted: info]}
  the second eviction fails the Job:
    {ask: [n1, n2, --one-by-one, --accept, job-interrupted=indexed], verdict: at-risk, outcome: finishes, exit: 1, findings: [job-interrupted: at-risk]}
  the second eviction exceeds backoffLimitPerIndex:
    {ask: [n1, n2, --one-by-one, --accept, job-interrupted=plain], verdict: at-risk, outcome: finishes, exit: 1, findings: [job-interrupted: at-risk]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: plain, namespace: app}
spec: {backoffLimit: 1, template: {metadata: {labels: {app: plain}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: plain-x, namespace: app, labels: {app: plain}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: plain, uid: "", controller: true}]}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: indexed, namespace: app}
spec: {completionMode: Indexed, completions: 1, backoffLimitPerIndex: 1, template: {metadata: {labels: {app: indexed}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: indexed-x, namespace: app, labels: {app: indexed}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: indexed, uid: "", controller: true}]}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
