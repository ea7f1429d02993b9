# The replacement of Kueue or of the worker fits on no node. Other pods have similar labels and must not be mistaken for them.
nodes: [n1, n2, spare]
run:
  sys/kueue: {on: [n1], labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}, spec: {nodeSelector: {none: here}}}
  sys/like: {on: [spare], labels: {app.kubernetes.io/name: kueue}}
  sys/worker: {on: [n2], labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: worker}, spec: {nodeSelector: {none: here}}}
  sys/manager: {on: [spare], labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: model-manager}}
  sys/other: {on: [spare], labels: {app.kubernetes.io/component: worker}}
  app/web: {on: [n1]}
cases:
  the drain hangs on Kueue's finalizer if Kueue stays Pending:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [replacement-pending: unsafe, finalizer-holds-pod: at-risk, replacement-gated: unsafe, single-replica: at-risk]}
  the drain hangs on Kueue's finalizer if the worker stays Pending:
    {ask: [n2], verdict: unsafe, outcome: hangs, exit: 1, findings: [finalizer-holds-pod]}
---
apiVersion: v1
kind: Pod
metadata:
  name: model
  namespace: app
  finalizers: [kueue.x-k8s.io/managed]
  labels: {kueue.x-k8s.io/queue-name: q, modeldeployment.gpustack.ai/pod-ordinal: '0', modeldeployment.gpustack.ai/member-index: '0'}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1, kind: ModelDeployment, name: m, controller: true}]
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: plain
  namespace: app
  finalizers: [kueue.x-k8s.io/managed]
  labels: {kueue.x-k8s.io/queue-name: q}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1, kind: Instance, name: i, controller: true}]
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
