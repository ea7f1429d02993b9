# vault-0 has just restarted. Its replacement is sealed like that of a Ready server.
nodes: [a, b, c]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
namespaces: [vault]
run: {}
cases:
  its drain has the step to unseal it:
    {ask: [a], verdict: at-risk, outcome: finishes, exit: 1, findings: [replica-never-ready: at-risk], shows: [vault operator unseal]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: vault, namespace: vault, labels: {app.kubernetes.io/name: vault}}
spec:
  replicas: 3
  serviceName: vault
  selector: {matchLabels: {app.kubernetes.io/name: vault, component: server}}
  template: {metadata: {labels: {app.kubernetes.io/name: vault, component: server}}, spec: {containers: [{name: vault}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: vault-0
  namespace: vault
  labels: {app.kubernetes.io/name: vault, component: server}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: vault, uid: '', controller: true}]
spec: {nodeName: a, containers: [{name: vault}]}
status: {phase: Running, startTime: '2026-03-02T09:59:30Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:30Z'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: vault-1
  namespace: vault
  labels: {app.kubernetes.io/name: vault, component: server}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: vault, uid: '', controller: true}]
spec: {nodeName: b, containers: [{name: vault}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: vault-2
  namespace: vault
  labels: {app.kubernetes.io/name: vault, component: server}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: vault, uid: '', controller: true}]
spec: {nodeName: c, containers: [{name: vault}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: vault, namespace: vault}
spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/name: vault, component: server}}}
status: {disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 3}
