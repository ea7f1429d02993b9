# One of three Vault servers has been sealed since its eviction, so Vault needs both others.
nodes: [a, b, c]
namespaces: [vault]
run: {}
cases:
  the fix is to get the sealed server Ready, not to relax the PDB:
    ask: [b]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document: {/ways: [], /findings/0/remedy/text: get vault-0 Ready}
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
status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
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
