# kubectl get nodes,pods,pdb,rs has no Jobs. With backoffLimit 0 the Job fails for good, and the answer with the Job is at-risk.
# The answer must be unknown, or say that it assumes a retry.
nodes: [n1, n2]
allNodes: {allocatable: {cpu: '4', memory: 16Gi}}
namespaces: [default]
run:
  shop/web: {on: [n1, n2], hashed: true, requests: {cpu: 500m}, container: {name: web, image: 'example.com/web:1'}, startup: 20}
cases:
  the answer states that an unread Job is assumed to retry:
    ask: [node-failure, n1]
    partial: true
    verdict: safe
    exit: 0
    shows: [each Job retries a lost pod]
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: default}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: shop}}
---
apiVersion: v1
kind: Pod
metadata:
  name: train-x7k2p
  namespace: shop
  labels: {batch.kubernetes.io/job-name: train}
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, controller: true}]
spec: {containers: [{name: job, image: 'example.com/job:1', resources: {requests: {cpu: 100m}}}], restartPolicy: Never, nodeName: n1}
status:
  phase: Running
  conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-01-01T00:00:00Z'}
    - {type: Ready, status: 'True', lastTransitionTime: '2026-01-01T00:00:20Z'}
