# The pod was never Ready, and its last run took the time of its probe and its grace period.
nodes: []
cases:
  the probe is the suspect:
    {ask: [audit], verdict: at-risk, exit: 1, findings: [rollout-stalls], shows: [liveness probe, a startup probe]}
---
apiVersion: v1
kind: Node
metadata:
  name: n1
  creationTimestamp: '2026-02-10T10:00:00Z'
  labels: {kubernetes.io/hostname: n1, kubernetes.io/os: linux}
spec: {}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '1'}
  capacity: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '1'}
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
  allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '1'}
  capacity: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '1'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-10T10:00:30Z', lastHeartbeatTime: '2026-03-02T10:00:00Z'}
  nodeInfo: {kubeletVersion: v1.35.2}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: llama, namespace: models, creationTimestamp: '2026-03-02T09:10:00Z', generation: 1}
spec:
  replicas: 1
  selector:
    matchLabels: {app: llama}
  template:
    metadata:
      labels: {app: llama}
    spec:
      containers:
      - name: main
        image: example.com/app:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
        resources:
          limits: {nvidia.com/gpu: '1'}
          requests: {nvidia.com/gpu: '1'}
        livenessProbe:
          httpGet: {path: /health, port: 8000}
          initialDelaySeconds: 120
          periodSeconds: 10
          failureThreshold: 3
status:
  observedGeneration: 1
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 0
  availableReplicas: 0
  conditions:
  - {type: Available, status: 'False', lastTransitionTime: '2026-03-02T09:10:00Z', reason: MinimumReplicasUnavailable}
  - {type: Progressing, status: 'False', lastTransitionTime: '2026-03-02T09:20:00Z', lastUpdateTime: '2026-03-02T09:20:00Z', reason: ProgressDeadlineExceeded, message: ReplicaSet "llama" has timed out progressing.}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: llama-ccm2md
  namespace: models
  creationTimestamp: '2026-03-02T09:10:00Z'
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: llama, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels: {app: llama, pod-template-hash: ccm2md}
  template:
    metadata:
      labels: {app: llama, pod-template-hash: ccm2md}
    spec:
      containers:
      - name: main
        image: example.com/app:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
        resources:
          limits: {nvidia.com/gpu: '1'}
          requests: {nvidia.com/gpu: '1'}
        livenessProbe:
          httpGet: {path: /health, port: 8000}
          initialDelaySeconds: 120
          periodSeconds: 10
          failureThreshold: 3
status: {replicas: 1, readyReplicas: 0}
---
apiVersion: v1
kind: Pod
metadata:
  name: llama-ccm2md-v24xx
  namespace: models
  labels: {app: llama, pod-template-hash: ccm2md}
  creationTimestamp: '2026-03-02T09:10:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: llama-ccm2md, controller: true}
spec:
  containers:
  - name: main
    image: example.com/app:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
    resources:
      limits: {nvidia.com/gpu: '1'}
      requests: {nvidia.com/gpu: '1'}
    livenessProbe:
      httpGet: {path: /health, port: 8000}
      initialDelaySeconds: 120
      periodSeconds: 10
      failureThreshold: 3
  nodeName: n1
status:
  phase: Running
  startTime: '2026-03-02T09:10:00Z'
  conditions:
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-03-02T09:10:00Z'}
  - {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:10:00Z', reason: ContainersNotReady}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-02T09:10:00Z'}
  containerStatuses:
  - name: main
    image: example.com/app:1
    ready: false
    restartCount: 9
    started: false
    state:
      waiting: {reason: CrashLoopBackOff, message: back-off 5m0s restarting failed container}
    lastState:
      terminated: {exitCode: 137, reason: Error, startedAt: '2026-03-02T09:55:00Z', finishedAt: '2026-03-02T09:58:00Z'}
---
apiVersion: v1
kind: Namespace
metadata:
  name: models
  labels: {kubernetes.io/metadata.name: models}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: models}
