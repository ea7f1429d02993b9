kind: State
title: a database of CloudNativePG, an Argo Rollout, a Job, and a Deployment of Flux
rule: the changes of each are recorded and undone
nodes: [{name: a}, {name: b}]
place:
  Deployment/default/solo: [b]
  Job/default/web: [b]
steps:
  - drain: {nodes: [a]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: clusters.postgresql.cnpg.io}
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: Cluster, plural: clusters}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {scale: {specReplicasPath: .spec.instances, statusReplicasPath: .status.instances}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: rollouts.argoproj.io}
spec:
  group: argoproj.io
  scope: Namespaced
  names: {kind: Rollout, plural: rollouts}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      subresources: {scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: orders, namespace: default}
spec: {instances: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: orders-1
  namespace: default
  labels: {cnpg.io/cluster: orders, cnpg.io/instanceRole: primary}
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: orders, controller: true}]
spec: {nodeName: a, containers: [{name: main, image: postgres}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders-primary
  namespace: default
  ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: orders, controller: true}]
spec: {minAvailable: 1, selector: {matchLabels: {cnpg.io/cluster: orders, cnpg.io/instanceRole: primary}}}
---
apiVersion: argoproj.io/v1alpha1
kind: Rollout
metadata: {name: web, namespace: default}
spec: {replicas: 2}
---
apiVersion: batch/v1
kind: Job
metadata: {name: web, namespace: default}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: web}]}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: solo, namespace: default, labels: {kustomize.toolkit.fluxcd.io/name: apps}}
spec:
  selector: {matchLabels: {app: solo}}
  template: {metadata: {labels: {app: solo}}, spec: {containers: [{name: main, image: solo}]}}
---
# The printed role has no operator's resources.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: operators, namespace: default}
rules: [{apiGroups: [postgresql.cnpg.io, argoproj.io], resources: ['*'], verbs: [get, patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: operators, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: operators}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: sre}]
