# A Job with a Linux pod. The only other node runs Windows.
nodes: [n1]
cases:
  a Job's replacement is scheduled on a node where it cannot run:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-running: at-risk, job-interrupted]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3, kubernetes.io/os: windows}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, namespace: default}
spec: {template: {metadata: {labels: {app: train}}, spec: {os: {name: linux}, restartPolicy: Never, containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: train-1, namespace: default, labels: {app: train}, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, uid: "", controller: true}]}
spec: {nodeName: n1, os: {name: linux}, restartPolicy: Never, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
{apiVersion: v1, kind: Namespace, metadata: {name: default}}
