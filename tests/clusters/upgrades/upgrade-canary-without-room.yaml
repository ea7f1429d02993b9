# An Argo Rollout with traffic routing keeps all stable pods while the canary runs, and no node has room for a canary pod. It stalls. A tool that does not simulate Rollouts must say unknown.
# https://github.com/argoproj/argo-rollouts/issues/430
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '4', memory: 32Gi}}
namespaces: [shop]
run:
  argo-rollouts/argo-rollouts:
    on: [n1]
    selector: {app.kubernetes.io/name: argo-rollouts}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: argo-rollouts
      image: 'registry.example/argo-rollouts:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 10
cases:
  canary without room:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/canary-without-room.yaml]
    verdict: at-risk
    exit: 1
    findings: [{change-not-simulated: at-risk}]
    shows: [checkout]
---
apiVersion: argoproj.io/v1alpha1
kind: Rollout
metadata:
  name: checkout
  namespace: shop
  labels: {app.kubernetes.io/name: checkout, app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: checkout, meta.helm.sh/release-namespace: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app.kubernetes.io/name: checkout}}
  strategy:
    canary:
      canaryService: checkout-canary
      stableService: checkout
      trafficRouting: {nginx: {stableIngress: checkout}}
      steps: [{setWeight: 30}, {pause: {duration: 5m}}]
  template:
    metadata: {labels: {app.kubernetes.io/name: checkout}}
    spec:
      containers:
        - name: checkout
          image: 'registry.example/checkout:1.0'
          resources: {requests: {cpu: 2500m, memory: 128Mi}}
          ports: [{name: main, containerPort: 8080}]
          readinessProbe: {tcpSocket: {port: 8080}}
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3, observedGeneration: '1', updatedReplicas: 3}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: checkout-fdxxc8z28v
  namespace: shop
  labels: {app.kubernetes.io/name: checkout, rollouts-pod-template-hash: fdxxc8z28v}
  ownerReferences: [{apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: checkout, controller: true}]
spec:
  replicas: 3
  selector: {matchLabels: {app.kubernetes.io/name: checkout, rollouts-pod-template-hash: fdxxc8z28v}}
  template:
    metadata: {labels: {app.kubernetes.io/name: checkout, rollouts-pod-template-hash: fdxxc8z28v}}
    spec:
      containers:
        - name: checkout
          image: 'registry.example/checkout:1.0'
          resources: {requests: {cpu: 2500m, memory: 128Mi}}
          ports: [{name: main, containerPort: 8080}]
          readinessProbe: {tcpSocket: {port: 8080}}
---
apiVersion: v1
kind: Pod
metadata:
  name: checkout-fdxxc8z28v-8hnlx
  namespace: shop
  labels: {app.kubernetes.io/name: checkout, rollouts-pod-template-hash: fdxxc8z28v}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: checkout-fdxxc8z28v, controller: true}]
spec:
  containers:
    - name: checkout
      image: 'registry.example/checkout:1.0'
      resources: {requests: {cpu: 2500m, memory: 128Mi}}
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
  nodeName: n1
status:
  phase: Running
  conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T08:00:10Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: checkout-fdxxc8z28v-8hgll
  namespace: shop
  labels: {app.kubernetes.io/name: checkout, rollouts-pod-template-hash: fdxxc8z28v}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: checkout-fdxxc8z28v, controller: true}]
spec:
  containers:
    - name: checkout
      image: 'registry.example/checkout:1.0'
      resources: {requests: {cpu: 2500m, memory: 128Mi}}
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
  nodeName: n2
status:
  phase: Running
  conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T08:00:10Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: checkout-fdxxc8z28v-wk2zk
  namespace: shop
  labels: {app.kubernetes.io/name: checkout, rollouts-pod-template-hash: fdxxc8z28v}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: checkout-fdxxc8z28v, controller: true}]
spec:
  containers:
    - name: checkout
      image: 'registry.example/checkout:1.0'
      resources: {requests: {cpu: 2500m, memory: 128Mi}}
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
  nodeName: n3
status:
  phase: Running
  conditions:
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-01T08:00:00Z'}
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-01T08:00:10Z'}
---
apiVersion: v1
kind: Service
metadata:
  name: checkout
  namespace: shop
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: checkout, meta.helm.sh/release-namespace: shop}
spec: {selector: {app.kubernetes.io/name: checkout}, ports: [{name: main, port: 8080, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata:
  name: checkout-canary
  namespace: shop
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: checkout, meta.helm.sh/release-namespace: shop}
spec: {selector: {app.kubernetes.io/name: checkout}, ports: [{name: main, port: 8080, targetPort: 8080}]}
