# The files lack the pods of another namespace. The only pod of api crash-loops.
nodes: []
cases:
  it is down:
    {ask: [audit], verdict: unknown, exit: 3, findings: [rollout-stalls], shows: [api is down]}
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
  nodeInfo: {kubeletVersion: v1.35.2, containerRuntimeVersion: 'containerd://2.1.4'}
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
  nodeInfo: {kubeletVersion: v1.35.2, containerRuntimeVersion: 'containerd://2.1.4'}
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
  nodeInfo: {kubeletVersion: v1.35.2, containerRuntimeVersion: 'containerd://2.1.4'}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: shop, creationTimestamp: '2026-02-20T10:00:00Z', generation: 1}
spec:
  replicas: 1
  selector:
    matchLabels: {app: api}
  template:
    metadata:
      labels: {app: api}
    spec:
      containers:
      - name: main
        image: example.com/api:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
status:
  observedGeneration: 1
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 0
  availableReplicas: 0
  conditions:
  - {type: Available, status: 'False', lastTransitionTime: '2026-03-02T05:00:00Z', reason: MinimumReplicasUnavailable}
  - {type: Progressing, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z', lastUpdateTime: '2026-02-20T10:00:00Z', reason: NewReplicaSetAvailable}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: api-tdn6t4
  namespace: shop
  creationTimestamp: '2026-02-20T10:00:00Z'
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: api, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels: {app: api, pod-template-hash: tdn6t4}
  template:
    metadata:
      labels: {app: api, pod-template-hash: tdn6t4}
    spec:
      containers:
      - name: main
        image: example.com/api:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
status: {replicas: 1, readyReplicas: 0}
---
apiVersion: v1
kind: Pod
metadata:
  name: api-tdn6t4-lw65g
  namespace: shop
  labels: {app: api, pod-template-hash: tdn6t4}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: api-tdn6t4, controller: true}
spec:
  containers:
  - name: main
    image: example.com/api:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
  nodeName: n1
status:
  phase: Running
  startTime: '2026-02-20T10:00:00Z'
  conditions:
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  - {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T05:00:00Z', reason: ContainersNotReady}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  containerStatuses:
  - name: main
    image: example.com/api:1
    ready: false
    restartCount: 40
    started: false
    state:
      waiting: {reason: CrashLoopBackOff, message: back-off 5m0s restarting failed container}
    lastState:
      terminated: {exitCode: 1, reason: Error, startedAt: '2026-03-02T09:57:54Z', finishedAt: '2026-03-02T09:58:00Z'}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: site, creationTimestamp: '2026-02-20T10:00:00Z', generation: 1}
spec:
  replicas: 2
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
  replicas: 2
  updatedReplicas: 2
  readyReplicas: 2
  availableReplicas: 2
  conditions:
  - {type: Available, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z', reason: MinimumReplicasAvailable}
  - {type: Progressing, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z', lastUpdateTime: '2026-02-20T10:00:00Z', reason: NewReplicaSetAvailable}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-xkwp5t
  namespace: site
  creationTimestamp: '2026-02-20T10:00:00Z'
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: web, controller: true}
spec:
  replicas: 2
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
status: {replicas: 2, readyReplicas: 2}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: dns, namespace: kube-system, creationTimestamp: '2026-02-20T10:00:00Z', generation: 1}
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
  readyReplicas: 2
  availableReplicas: 2
  conditions:
  - {type: Available, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z', reason: MinimumReplicasAvailable}
  - {type: Progressing, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z', lastUpdateTime: '2026-02-20T10:00:00Z', reason: NewReplicaSetAvailable}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: dns-5qtpbj
  namespace: kube-system
  creationTimestamp: '2026-02-20T10:00:00Z'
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
status: {replicas: 2, readyReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: dns-5qtpbj-x8r4h
  namespace: kube-system
  labels: {app: dns, pod-template-hash: 5qtpbj}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: dns-5qtpbj, controller: true}
spec:
  containers:
  - name: main
    image: example.com/dns:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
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
    image: example.com/dns:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: dns-5qtpbj-w4h8d
  namespace: kube-system
  labels: {app: dns, pod-template-hash: 5qtpbj}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: dns-5qtpbj, controller: true}
spec:
  containers:
  - name: main
    image: example.com/dns:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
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
    image: example.com/dns:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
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
---
apiVersion: v1
kind: Namespace
metadata:
  name: site
  labels: {kubernetes.io/metadata.name: site}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: site}
