# The Job has ended, and the pod of the Deployment never does.
nodes: []
cases:
  the cure is a narrower selector:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [pdb-status-uncomputable], shows: [narrow the selector], hides: [let the drain wait]}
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
metadata: {name: stats, namespace: web, creationTimestamp: '2026-02-20T10:00:00Z', generation: 1}
spec:
  replicas: 1
  selector:
    matchLabels: {app: stats}
  template:
    metadata:
      labels: {app: stats, app.kubernetes.io/name: stats}
    spec:
      containers:
      - name: main
        image: example.com/stats:1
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
  name: stats-jl95mw
  namespace: web
  creationTimestamp: '2026-02-20T10:00:00Z'
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: stats, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels: {app: stats, pod-template-hash: jl95mw}
  template:
    metadata:
      labels: {app: stats, app.kubernetes.io/name: stats, pod-template-hash: jl95mw}
    spec:
      containers:
      - name: main
        image: example.com/stats:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
status: {replicas: 1, readyReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: stats-jl95mw-58lnf
  namespace: web
  labels: {app: stats, app.kubernetes.io/name: stats, pod-template-hash: jl95mw}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: stats-jl95mw, controller: true}
spec:
  containers:
  - name: main
    image: example.com/stats:1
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
    image: example.com/stats:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
---
apiVersion: batch/v1
kind: Job
metadata: {name: stats-archive-29601, namespace: web, creationTimestamp: '2026-03-02T09:15:00Z'}
spec:
  selector:
    matchLabels: {job-name: stats-archive-29601}
  template:
    metadata:
      labels: {job-name: stats-archive-29601, batch.kubernetes.io/job-name: stats-archive-29601, app.kubernetes.io/name: stats}
    spec:
      containers:
      - {name: main, image: 'example.com/task:1'}
      restartPolicy: Never
status:
  startTime: '2026-03-02T09:15:00Z'
  completionTime: '2026-03-02T09:16:00Z'
  succeeded: 1
  conditions:
  - {type: Complete, status: 'True', lastTransitionTime: '2026-03-02T09:16:00Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: stats-archive-29601-vqzwg
  namespace: web
  labels: {job-name: stats-archive-29601, batch.kubernetes.io/job-name: stats-archive-29601, app.kubernetes.io/name: stats}
  creationTimestamp: '2026-03-02T09:15:00Z'
  ownerReferences:
  - {apiVersion: batch/v1, kind: Job, name: stats-archive-29601, controller: true}
spec:
  containers:
  - {name: main, image: 'example.com/task:1'}
  restartPolicy: Never
  nodeName: n2
status:
  phase: Succeeded
  startTime: '2026-03-02T09:15:00Z'
  conditions:
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-03-02T09:15:00Z'}
  - {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:16:00Z', reason: PodCompleted}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-02T09:15:00Z'}
  containerStatuses:
  - name: main
    image: example.com/task:1
    ready: false
    restartCount: 0
    started: false
    state:
      terminated: {exitCode: 0, reason: Completed, startedAt: '2026-03-02T09:15:06Z', finishedAt: '2026-03-02T09:16:00Z'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: stats, namespace: web, generation: 1}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: stats}
  maxUnavailable: 1
status:
  observedGeneration: 1
  expectedPods: 1
  currentHealthy: 1
  desiredHealthy: 0
  disruptionsAllowed: 0
  conditions:
  - {type: DisruptionAllowed, status: 'False', lastTransitionTime: '2026-02-28T08:00:00Z', reason: SyncFailed, message: jobs.batch does not implement the scale subresource, observedGeneration: 1}
---
apiVersion: v1
kind: Namespace
metadata:
  name: web
  labels: {kubernetes.io/metadata.name: web}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: web}
