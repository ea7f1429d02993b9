# Free GPUs are behind a taint. The nodes without GPUs were never meant for the pod.
nodes: []
cases:
  the taint is the cause:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: [taint], hides: [lower the requests]}
---
apiVersion: v1
kind: Node
metadata:
  name: n1
  creationTimestamp: '2026-02-10T10:00:00Z'
  labels: {kubernetes.io/hostname: n1, kubernetes.io/os: linux}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110', nvidia.com/gpu: '8'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-10T10:00:00Z', lastHeartbeatTime: '2026-03-02T10:00:00Z'}
  nodeInfo: {kubeletVersion: v1.36.3}
spec:
  taints:
  - {key: nvidia.com/gpu, value: present, effect: NoSchedule}
---
apiVersion: v1
kind: Node
metadata:
  name: n2
  creationTimestamp: '2026-02-10T10:00:00Z'
  labels: {kubernetes.io/hostname: n2, kubernetes.io/os: linux}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-10T10:00:00Z', lastHeartbeatTime: '2026-03-02T10:00:00Z'}
  nodeInfo: {kubeletVersion: v1.36.3}
---
apiVersion: v1
kind: Node
metadata:
  name: n3
  creationTimestamp: '2026-02-10T10:00:00Z'
  labels: {kubernetes.io/hostname: n3, kubernetes.io/os: linux}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-02-10T10:00:00Z', lastHeartbeatTime: '2026-03-02T10:00:00Z'}
  nodeInfo: {kubeletVersion: v1.36.3}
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
apiVersion: apps/v1
kind: Deployment
metadata: {name: llm, namespace: shop, generation: 1, creationTimestamp: '2026-02-20T09:59:00Z'}
spec:
  replicas: 1
  selector:
    matchLabels: {app: llm}
  template:
    metadata:
      labels: {app: llm}
    spec:
      containers:
      - name: main
        image: example.com/llm:1
        resources:
          requests: {cpu: 100m, nvidia.com/gpu: '1'}
          limits: {nvidia.com/gpu: '1'}
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 0, availableReplicas: 0}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: llm-5d8f7c
  namespace: shop
  creationTimestamp: '2026-02-20T09:59:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: llm, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels: {app: llm, pod-template-hash: 5d8f7c}
  template:
    metadata:
      labels: {app: llm, pod-template-hash: 5d8f7c}
    spec:
      containers:
      - name: main
        image: example.com/llm:1
        resources:
          requests: {cpu: 100m, nvidia.com/gpu: '1'}
          limits: {nvidia.com/gpu: '1'}
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
status: {replicas: 1, readyReplicas: 0, availableReplicas: 0}
---
apiVersion: v1
kind: Pod
metadata:
  name: llm-5d8f7c-bq7x2
  namespace: shop
  labels: {app: llm, pod-template-hash: 5d8f7c}
  creationTimestamp: '2026-03-02T08:03:20Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: llm-5d8f7c, controller: true}
spec:
  containers:
  - name: main
    image: example.com/llm:1
    resources:
      requests: {cpu: 100m, nvidia.com/gpu: '1'}
      limits: {nvidia.com/gpu: '1'}
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
status:
  phase: Pending
  conditions:
  - {type: PodScheduled, status: 'False', reason: Unschedulable, message: 0/3 nodes are available, lastTransitionTime: '2026-03-02T08:03:20Z'}
