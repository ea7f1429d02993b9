# Finalizers on tenant pods, and whether their controllers can remove them.
nodes: [present, plain, gone, n1, spare, kueue]
run:
  sys/kueue: {on: [kueue], labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}}
  sys/worker: {on: [kueue], labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: worker}}
  far/web: {on: [n1]}
cases:
  the drain finishes if the worker and Kueue are running:
    {ask: [present], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-gated: at-risk], document: {/notAssessed/0/missingRight: null}}
  the drain finishes if Kueue's node is drained too:
    {ask: [present, kueue], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-gated: at-risk, single-replica: at-risk]}
  the tracking finalizer of a deleted Job hangs the drain:
    {ask: [gone], verdict: unsafe, outcome: hangs, exit: 1, findings: [finalizer-holds-pod: unsafe, orphaned-pod: at-risk]}
  unread Services do not matter for a webhook that the drain does not call:
    {ask: [n1, --force], without: [Service], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk]}
---
apiVersion: v1
kind: Pod
metadata:
  name: present
  namespace: team
  finalizers: [kueue.x-k8s.io/managed]
  labels: {kueue.x-k8s.io/queue-name: q, modeldeployment.gpustack.ai/pod-ordinal: '0', modeldeployment.gpustack.ai/member-index: '0'}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1, kind: ModelDeployment, name: m, controller: true}]
spec: {nodeName: present, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: job
  namespace: team
  finalizers: [batch.kubernetes.io/job-tracking]
  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: j, controller: true}]
spec: {nodeName: gone, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: w}
webhooks:
  - name: w.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: sys, name: w}}
    rules: [{operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments]}]
---
{apiVersion: batch/v1, kind: Job, metadata: {name: other, namespace: far}}
