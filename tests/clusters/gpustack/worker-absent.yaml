# Controllers that must run before the pods of a ModelDeployment can be deleted. Kueue is running, and the worker is not.
nodes: [present, absent, unsure, plain, kueue, spare]
run:
  sys/kueue: {on: [kueue], labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}}
cases:
  the drain hangs if the worker that would delete the Workload is not running:
    {ask: [present], verdict: unsafe, outcome: hangs, exit: 1, findings: [finalizer-holds-pod: unsafe], document: {/drain/certainty: certain}}
  the drain hangs for a pod whose Workload the worker never deletes:
    {ask: [absent], verdict: unsafe, outcome: hangs, exit: 1, findings: [finalizer-holds-pod: unsafe], document: {/drain/certainty: certain}}
  the drain may hang if it is unknown whether the worker deletes the Workload:
    {ask: [unsure], verdict: at-risk, outcome: hangs, exit: 1, findings: [finalizer-holds-pod: at-risk], document: {/drain/certainty: possible}}
  the pod of an Instance needs only Kueue:
    {ask: [plain], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-gated: at-risk], absent: [finalizer-holds-pod]}
  Kueue's replacement from an earlier drain counts as running:
    {ask: [--one-by-one, kueue, plain], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-gated: at-risk], absent: [finalizer-holds-pod]}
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
  name: absent
  namespace: team
  finalizers: [kueue.x-k8s.io/managed]
  labels: {kueue.x-k8s.io/queue-name: q}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1, kind: ModelDeployment, name: m, controller: true}]
spec: {nodeName: absent, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: unsure
  namespace: team
  finalizers: [kueue.x-k8s.io/managed]
  labels: {kueue.x-k8s.io/queue-name: q, modeldeployment.gpustack.ai/pod-ordinal: '0'}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1, kind: ModelDeployment, name: m, controller: true}]
spec: {nodeName: unsure, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: plain
  namespace: team
  finalizers: [kueue.x-k8s.io/managed]
  labels: {kueue.x-k8s.io/queue-name: q}
  ownerReferences: [{apiVersion: worker.gpustack.ai/v1, kind: Instance, name: i, controller: true}]
spec: {nodeName: plain, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
