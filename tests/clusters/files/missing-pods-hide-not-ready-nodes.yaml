# The files lack some pods, and the nodes are NotReady.
nodes: []
cases:
  their taints are not to be tolerated:
    {ask: [rollout-preflight, deployment/dns, -n, kube-system], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: [NotReady], hides: [tolerate]}
---
apiVersion: v1
kind: Node
metadata:
  name: n1
  creationTimestamp: '2026-03-02T08:59:00Z'
  labels: {kubernetes.io/hostname: n1, kubernetes.io/os: linux}
spec:
  taints:
  - {key: node.kubernetes.io/not-ready, effect: NoSchedule}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  capacity: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions:
  - {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:00:00Z', lastHeartbeatTime: '2026-03-02T10:00:00Z', reason: KubeletNotReady, message: 'container runtime network not ready: NetworkReady=false'}
  nodeInfo: {kubeletVersion: v1.35.2, containerRuntimeVersion: 'containerd://2.1.4'}
---
apiVersion: v1
kind: Node
metadata:
  name: n2
  creationTimestamp: '2026-03-02T08:59:00Z'
  labels: {kubernetes.io/hostname: n2, kubernetes.io/os: linux}
spec:
  taints:
  - {key: node.kubernetes.io/not-ready, effect: NoSchedule}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  capacity: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions:
  - {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:00:00Z', lastHeartbeatTime: '2026-03-02T10:00:00Z', reason: KubeletNotReady, message: 'container runtime network not ready: NetworkReady=false'}
  nodeInfo: {kubeletVersion: v1.35.2, containerRuntimeVersion: 'containerd://2.1.4'}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: dns, namespace: kube-system, creationTimestamp: '2026-03-02T09:00:00Z', generation: 1}
spec:
  replicas: 2
  selector:
    matchLabels: {app: dns}
  template:
    metadata:
      labels: {app: dns}
    spec:
      containers:
      - name: main
        image: example.com/dns:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
status:
  observedGeneration: 1
  replicas: 2
  updatedReplicas: 2
  readyReplicas: 0
  availableReplicas: 0
  conditions:
  - {type: Available, status: 'False', lastTransitionTime: '2026-03-02T09:00:00Z', reason: MinimumReplicasUnavailable}
  - {type: Progressing, status: 'False', lastTransitionTime: '2026-03-02T09:10:00Z', lastUpdateTime: '2026-03-02T09:10:00Z', reason: ProgressDeadlineExceeded, message: ReplicaSet "dns" has timed out progressing.}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: dns-5qtpbj
  namespace: kube-system
  creationTimestamp: '2026-03-02T09:00:00Z'
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: dns, controller: true}
spec:
  replicas: 2
  selector:
    matchLabels: {app: dns, pod-template-hash: 5qtpbj}
  template:
    metadata:
      labels: {app: dns, pod-template-hash: 5qtpbj}
    spec:
      containers:
      - name: main
        image: example.com/dns:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
status: {replicas: 2, readyReplicas: 0}
---
apiVersion: v1
kind: Pod
metadata:
  name: dns-5qtpbj-x8r4h
  namespace: kube-system
  labels: {app: dns, pod-template-hash: 5qtpbj}
  creationTimestamp: '2026-03-02T09:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: dns-5qtpbj, controller: true}
spec:
  containers:
  - name: main
    image: example.com/dns:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
status:
  phase: Pending
  conditions:
  - {type: PodScheduled, status: 'False', lastTransitionTime: '2026-03-02T09:00:00Z', reason: Unschedulable, message: '0/2 nodes are available: 2 node(s) had untolerated taint(s).'}
---
apiVersion: v1
kind: Pod
metadata:
  name: dns-5qtpbj-w4h8d
  namespace: kube-system
  labels: {app: dns, pod-template-hash: 5qtpbj}
  creationTimestamp: '2026-03-02T09:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: dns-5qtpbj, controller: true}
spec:
  containers:
  - name: main
    image: example.com/dns:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
status:
  phase: Pending
  conditions:
  - {type: PodScheduled, status: 'False', lastTransitionTime: '2026-03-02T09:00:00Z', reason: Unschedulable, message: '0/2 nodes are available: 2 node(s) had untolerated taint(s).'}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop, creationTimestamp: '2026-02-20T10:00:00Z', generation: 1}
spec:
  replicas: 1
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: main
        image: example.com/web:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
status:
  observedGeneration: 1
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  conditions:
  - {type: Available, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z', reason: MinimumReplicasAvailable}
  - {type: Progressing, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z', lastUpdateTime: '2026-02-20T10:00:00Z', reason: NewReplicaSetAvailable}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-xkwp5t
  namespace: shop
  creationTimestamp: '2026-02-20T10:00:00Z'
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: web, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels: {app: web, pod-template-hash: xkwp5t}
  template:
    metadata:
      labels: {app: web, pod-template-hash: xkwp5t}
    spec:
      containers:
      - name: main
        image: example.com/web:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
status: {replicas: 1, readyReplicas: 1}
---
apiVersion: v1
kind: Namespace
metadata:
  name: kube-system
  labels: {kubernetes.io/metadata.name: kube-system}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: kube-system}
---
apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels: {kubernetes.io/metadata.name: shop}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: shop}
