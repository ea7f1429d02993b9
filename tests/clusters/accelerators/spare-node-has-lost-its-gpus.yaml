# With the GPUs of n3, every drain and rollout of llama would work.
nodes: []
cases:
  the answer opens with that node:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [node-unhealthy], opens: [n3 offers no], hides: [rollout-stalls]}
---
apiVersion: v1
kind: Node
metadata:
  name: n1
  creationTimestamp: '2026-02-10T10:00:00Z'
  labels: {kubernetes.io/hostname: n1, kubernetes.io/os: linux, nvidia.com/gpu.present: 'true', nvidia.com/gpu.count: '2'}
spec: {}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '2'}
  capacity: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '2'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-10T10:00:30Z', lastHeartbeatTime: '2026-03-02T10:00:00Z'}
  nodeInfo: {kubeletVersion: v1.35.2}
---
apiVersion: v1
kind: Node
metadata:
  name: n2
  creationTimestamp: '2026-02-10T10:00:00Z'
  labels: {kubernetes.io/hostname: n2, kubernetes.io/os: linux, nvidia.com/gpu.present: 'true', nvidia.com/gpu.count: '2'}
spec: {}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '2'}
  capacity: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '2'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-10T10:00:30Z', lastHeartbeatTime: '2026-03-02T10:00:00Z'}
  nodeInfo: {kubeletVersion: v1.35.2}
---
apiVersion: v1
kind: Node
metadata:
  name: n3
  creationTimestamp: '2026-02-10T10:00:00Z'
  labels: {kubernetes.io/hostname: n3, kubernetes.io/os: linux, nvidia.com/gpu.present: 'true', nvidia.com/gpu.count: '2'}
spec: {}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '0'}
  capacity: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '0'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-10T10:00:30Z', lastHeartbeatTime: '2026-03-02T10:00:00Z'}
  nodeInfo: {kubeletVersion: v1.35.2}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: nvidia-device-plugin-daemonset, namespace: gpu-operator, creationTimestamp: '2026-02-20T10:00:00Z', generation: 1}
spec:
  selector:
    matchLabels: {app: nvidia-device-plugin-daemonset}
  template:
    metadata:
      labels: {app: nvidia-device-plugin-daemonset}
    spec:
      containers:
      - {name: main, image: 'example.com/app:1'}
      initContainers:
      - {name: toolkit-validation, image: 'example.com/app:1'}
status: {observedGeneration: 1, desiredNumberScheduled: 3, currentNumberScheduled: 3, numberReady: 2, numberAvailable: 2, updatedNumberScheduled: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: nvidia-device-plugin-daemonset-jr8br
  namespace: gpu-operator
  labels: {app: nvidia-device-plugin-daemonset, controller-revision-hash: wj2vbw, pod-template-generation: '1'}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: DaemonSet, name: nvidia-device-plugin-daemonset, controller: true}
spec:
  containers:
  - {name: main, image: 'example.com/app:1'}
  initContainers:
  - {name: toolkit-validation, image: 'example.com/app:1'}
  tolerations:
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}
  - {key: node.kubernetes.io/disk-pressure, operator: Exists, effect: NoSchedule}
  - {key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchFields:
          - key: metadata.name
            operator: In
            values: [n1]
  nodeName: n1
status:
  phase: Running
  startTime: '2026-02-20T10:00:00Z'
  conditions:
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-02-20T10:00:06Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-20T10:00:18Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  initContainerStatuses:
  - name: toolkit-validation
    image: example.com/app:1
    ready: true
    restartCount: 0
    started: false
    state:
      terminated: {exitCode: 0, reason: Completed, startedAt: '2026-02-20T10:00:00Z', finishedAt: '2026-02-20T10:00:06Z'}
  containerStatuses:
  - name: main
    image: example.com/app:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: nvidia-device-plugin-daemonset-5hcpd
  namespace: gpu-operator
  labels: {app: nvidia-device-plugin-daemonset, controller-revision-hash: wj2vbw, pod-template-generation: '1'}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: DaemonSet, name: nvidia-device-plugin-daemonset, controller: true}
spec:
  containers:
  - {name: main, image: 'example.com/app:1'}
  initContainers:
  - {name: toolkit-validation, image: 'example.com/app:1'}
  tolerations:
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}
  - {key: node.kubernetes.io/disk-pressure, operator: Exists, effect: NoSchedule}
  - {key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchFields:
          - key: metadata.name
            operator: In
            values: [n2]
  nodeName: n2
status:
  phase: Running
  startTime: '2026-02-20T10:00:00Z'
  conditions:
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-02-20T10:00:06Z'}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-20T10:00:18Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  initContainerStatuses:
  - name: toolkit-validation
    image: example.com/app:1
    ready: true
    restartCount: 0
    started: false
    state:
      terminated: {exitCode: 0, reason: Completed, startedAt: '2026-02-20T10:00:00Z', finishedAt: '2026-02-20T10:00:06Z'}
  containerStatuses:
  - name: main
    image: example.com/app:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: nvidia-device-plugin-daemonset-ntcpb
  namespace: gpu-operator
  labels: {app: nvidia-device-plugin-daemonset, controller-revision-hash: wj2vbw, pod-template-generation: '1'}
  creationTimestamp: '2026-03-02T08:58:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: DaemonSet, name: nvidia-device-plugin-daemonset, controller: true}
spec:
  containers:
  - {name: main, image: 'example.com/app:1'}
  initContainers:
  - {name: toolkit-validation, image: 'example.com/app:1'}
  tolerations:
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}
  - {key: node.kubernetes.io/disk-pressure, operator: Exists, effect: NoSchedule}
  - {key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchFields:
          - key: metadata.name
            operator: In
            values: [n3]
  nodeName: n3
status:
  phase: Pending
  startTime: '2026-03-02T08:58:00Z'
  conditions:
  - {type: Initialized, status: 'False', lastTransitionTime: '2026-03-02T08:58:00Z'}
  - {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T08:58:00Z', reason: ContainersNotReady}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-02T08:58:00Z'}
  initContainerStatuses:
  - name: toolkit-validation
    image: example.com/app:1
    ready: false
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-03-02T08:58:06Z'}
  containerStatuses:
  - name: main
    image: example.com/app:1
    ready: false
    restartCount: 0
    started: false
    state:
      waiting: {reason: PodInitializing}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: llama, namespace: models, creationTimestamp: '2026-02-20T10:00:00Z', generation: 1}
spec:
  replicas: 2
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
          limits: {nvidia.com/gpu: '2'}
          requests: {nvidia.com/gpu: '2'}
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
  name: llama-ccm2md
  namespace: models
  creationTimestamp: '2026-02-20T10:00:00Z'
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: llama, controller: true}
spec:
  replicas: 2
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
          limits: {nvidia.com/gpu: '2'}
          requests: {nvidia.com/gpu: '2'}
status: {replicas: 2, readyReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: llama-ccm2md-v24xx
  namespace: models
  labels: {app: llama, pod-template-hash: ccm2md}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: llama-ccm2md, controller: true}
spec:
  containers:
  - name: main
    image: example.com/app:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
    resources:
      limits: {nvidia.com/gpu: '2'}
      requests: {nvidia.com/gpu: '2'}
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
    image: example.com/app:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: llama-ccm2md-vwgtg
  namespace: models
  labels: {app: llama, pod-template-hash: ccm2md}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: llama-ccm2md, controller: true}
spec:
  containers:
  - name: main
    image: example.com/app:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
    resources:
      limits: {nvidia.com/gpu: '2'}
      requests: {nvidia.com/gpu: '2'}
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
    image: example.com/app:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
---
apiVersion: v1
kind: Namespace
metadata:
  name: gpu-operator
  labels: {kubernetes.io/metadata.name: gpu-operator}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: gpu-operator}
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
