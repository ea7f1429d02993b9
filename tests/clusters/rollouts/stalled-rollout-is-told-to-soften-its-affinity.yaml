# The rule of the old pods rejects the new pod, whatever its own template says.
nodes: []
cases:
  the cure stops an old pod first:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: [stop an old pod], hides: [preferred]}
---
apiVersion: v1
kind: Node
metadata:
  name: n1
  creationTimestamp: '2026-02-10T10:00:00Z'
  labels: {kubernetes.io/hostname: n1, kubernetes.io/os: linux}
spec: {}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  capacity: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-10T10:00:30Z', lastHeartbeatTime: '2026-03-02T10:00:00Z'}
  nodeInfo: {kubeletVersion: v1.35.2}
---
apiVersion: v1
kind: Node
metadata:
  name: n2
  creationTimestamp: '2026-02-10T10:00:00Z'
  labels: {kubernetes.io/hostname: n2, kubernetes.io/os: linux}
spec: {}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  capacity: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-10T10:00:30Z', lastHeartbeatTime: '2026-03-02T10:00:00Z'}
  nodeInfo: {kubeletVersion: v1.35.2}
---
apiVersion: v1
kind: Node
metadata:
  name: n3
  creationTimestamp: '2026-02-10T10:00:00Z'
  labels: {kubernetes.io/hostname: n3, kubernetes.io/os: linux}
spec: {}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  capacity: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-10T10:00:30Z', lastHeartbeatTime: '2026-03-02T10:00:00Z'}
  nodeInfo: {kubeletVersion: v1.35.2}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: injector, namespace: vault, creationTimestamp: '2026-02-20T10:00:00Z', generation: 2}
spec:
  replicas: 3
  selector:
    matchLabels: {app: injector}
  template:
    metadata:
      labels: {app: injector}
    spec:
      containers:
      - name: main
        image: example.com/injector:2
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels: {app: injector}
            topologyKey: kubernetes.io/hostname
status:
  observedGeneration: 2
  replicas: 4
  updatedReplicas: 1
  readyReplicas: 3
  availableReplicas: 3
  conditions:
  - {type: Available, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z', reason: MinimumReplicasAvailable}
  - {type: Progressing, status: 'False', lastTransitionTime: '2026-03-02T09:30:00Z', lastUpdateTime: '2026-03-02T09:30:00Z', reason: ProgressDeadlineExceeded, message: ReplicaSet "injector" has timed out
      progressing.}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: injector-lhr9gz
  namespace: vault
  creationTimestamp: '2026-02-20T10:00:00Z'
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: injector, controller: true}
spec:
  replicas: 3
  selector:
    matchLabels: {app: injector, pod-template-hash: lhr9gz}
  template:
    metadata:
      labels: {app: injector, pod-template-hash: lhr9gz}
    spec:
      containers:
      - name: main
        image: example.com/injector:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels: {app: injector}
            topologyKey: kubernetes.io/hostname
status: {replicas: 3, readyReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: injector-lhr9gz-lvbp2
  namespace: vault
  labels: {app: injector, pod-template-hash: lhr9gz}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: injector-lhr9gz, controller: true}
spec:
  containers:
  - name: main
    image: example.com/injector:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels: {app: injector}
        topologyKey: kubernetes.io/hostname
  nodeName: n1
status:
  phase: Running
  startTime: '2026-02-20T10:00:00Z'
  conditions:
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-20T10:00:18Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  containerStatuses:
  - name: main
    image: example.com/injector:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: injector-lhr9gz-78ltk
  namespace: vault
  labels: {app: injector, pod-template-hash: lhr9gz}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: injector-lhr9gz, controller: true}
spec:
  containers:
  - name: main
    image: example.com/injector:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels: {app: injector}
        topologyKey: kubernetes.io/hostname
  nodeName: n2
status:
  phase: Running
  startTime: '2026-02-20T10:00:00Z'
  conditions:
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-20T10:00:18Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  containerStatuses:
  - name: main
    image: example.com/injector:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: injector-lhr9gz-lcxlp
  namespace: vault
  labels: {app: injector, pod-template-hash: lhr9gz}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: injector-lhr9gz, controller: true}
spec:
  containers:
  - name: main
    image: example.com/injector:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels: {app: injector}
        topologyKey: kubernetes.io/hostname
  nodeName: n3
status:
  phase: Running
  startTime: '2026-02-20T10:00:00Z'
  conditions:
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-20T10:00:18Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  containerStatuses:
  - name: main
    image: example.com/injector:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: injector-x9jpjg
  namespace: vault
  creationTimestamp: '2026-03-02T09:20:00Z'
  annotations: {deployment.kubernetes.io/revision: '2'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: injector, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels: {app: injector, pod-template-hash: x9jpjg}
  template:
    metadata:
      labels: {app: injector, pod-template-hash: x9jpjg}
    spec:
      containers:
      - name: main
        image: example.com/injector:2
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels: {app: injector}
            topologyKey: kubernetes.io/hostname
status: {replicas: 1, readyReplicas: 0}
---
apiVersion: v1
kind: Pod
metadata:
  name: injector-x9jpjg-rhmtv
  namespace: vault
  labels: {app: injector, pod-template-hash: x9jpjg}
  creationTimestamp: '2026-03-02T09:20:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: injector-x9jpjg, controller: true}
spec:
  containers:
  - name: main
    image: example.com/injector:2
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels: {app: injector}
        topologyKey: kubernetes.io/hostname
status:
  phase: Pending
  conditions:
  - {type: PodScheduled, status: 'False', lastTransitionTime: '2026-03-02T09:20:00Z', reason: Unschedulable, message: '0/3 nodes are available: 3 node(s) didn''t match pod anti-affinity rules.'}
---
apiVersion: v1
kind: Namespace
metadata:
  name: vault
  labels: {kubernetes.io/metadata.name: vault}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: vault}
