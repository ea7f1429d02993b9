# The rollout has stalled: the old pod holds all GPUs. The patch changes no template, but lets the controller stop the old pod. The Ready pods went 1, 0, 1.
# pkg/controller/deployment/rolling.go. Seen on a real 1.34.3 control plane.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
namespaces: [app]
cases:
  a new strategy resumes a stalled rollout:
    ask: [rollout-preflight, -n, app, --with, 'kubectl patch deployment llm --type=merge -p ''{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}''']
    verdict: at-risk
    exit: 1
    findings: [{single-replica: at-risk}]
    hides: [No workload restarts]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: llm
  namespace: app
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"llm","namespace":"app"},"spec":{"replicas":1,"selector":{"matchLabels":{"app":"llm"}},"template":{"metadata":{"labels":{"app":"llm"}},"spec":{"containers":[{"image":"registry.example/app:1","name":"app","readinessProbe":{"tcpSocket":{"port":8000}},"resources":{"limits":{"nvidia.com/gpu":8},"requests":{"nvidia.com/gpu":8}}}],"nodeSelector":{"kubernetes.io/hostname":"n3"}}}}}

    '
  managedFields:
    - manager: kubectl-client-side-apply
      operation: Update
      apiVersion: apps/v1
      time: '2026-12-26T15:27:49Z'
      fieldsType: FieldsV1
      fieldsV1:
        'f:spec':
          'f:replicas': {}
          'f:selector': {}
          'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}
          'f:template':
            'f:metadata': {'f:labels': {'f:app': {}}}
            'f:spec':
              'f:containers':
                'k:{"name":"app"}':
                  'f:name': {}
                  'f:readinessProbe': {'f:tcpSocket': {'f:port': {}}}
                  'f:resources': {'f:limits': {'f:nvidia.com/gpu': {}}, 'f:requests': {'f:nvidia.com/gpu': {}}}
              'f:nodeSelector': {}
    - manager: kubectl-set
      operation: Update
      apiVersion: apps/v1
      time: '2026-12-26T15:28:00Z'
      fieldsType: FieldsV1
      fieldsV1: {'f:spec': {'f:template': {'f:spec': {'f:containers': {'k:{"name":"app"}': {'f:image': {}}}}}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: llm}}
  template:
    metadata: {labels: {app: llm}}
    spec:
      containers:
        - name: app
          image: 'registry.example/app:2'
          resources: {limits: {nvidia.com/gpu: '8'}, requests: {nvidia.com/gpu: '8'}}
          readinessProbe: {tcpSocket: {port: 8000}}
      nodeSelector: {kubernetes.io/hostname: n3}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: llm-65745f57d8
  namespace: app
  labels: {app: llm, pod-template-hash: 65745f57d8}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: llm, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: llm, pod-template-hash: 65745f57d8}}
  template:
    metadata: {labels: {app: llm, pod-template-hash: 65745f57d8}}
    spec:
      containers:
        - name: app
          image: 'registry.example/app:1'
          resources: {limits: {nvidia.com/gpu: '8'}, requests: {nvidia.com/gpu: '8'}}
          readinessProbe: {tcpSocket: {port: 8000}}
      nodeSelector: {kubernetes.io/hostname: n3}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: llm-c4c4d8ff
  namespace: app
  labels: {app: llm, pod-template-hash: c4c4d8ff}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: llm, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: llm, pod-template-hash: c4c4d8ff}}
  template:
    metadata: {labels: {app: llm, pod-template-hash: c4c4d8ff}}
    spec:
      containers:
        - name: app
          image: 'registry.example/app:2'
          resources: {limits: {nvidia.com/gpu: '8'}, requests: {nvidia.com/gpu: '8'}}
          readinessProbe: {tcpSocket: {port: 8000}}
      nodeSelector: {kubernetes.io/hostname: n3}
---
apiVersion: v1
kind: Pod
metadata:
  name: llm-65745f57d8-n2jmc
  namespace: app
  labels: {app: llm, pod-template-hash: 65745f57d8}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: llm-65745f57d8, controller: true}]
spec:
  containers:
    - name: app
      image: 'registry.example/app:1'
      resources: {limits: {nvidia.com/gpu: '8'}, requests: {nvidia.com/gpu: '8'}}
      readinessProbe: {tcpSocket: {port: 8000}}
  nodeSelector: {kubernetes.io/hostname: n3}
  nodeName: n3
status:
  phase: Running
  conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T15:27:52Z'}
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:27:49Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: llm-c4c4d8ff-l4k5p
  namespace: app
  labels: {app: llm, pod-template-hash: c4c4d8ff}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: llm-c4c4d8ff, controller: true}]
spec:
  containers:
    - name: app
      image: 'registry.example/app:2'
      resources: {limits: {nvidia.com/gpu: '8'}, requests: {nvidia.com/gpu: '8'}}
      readinessProbe: {tcpSocket: {port: 8000}}
  nodeSelector: {kubernetes.io/hostname: n3}
status:
  phase: Pending
  conditions:
    - type: PodScheduled
      observedGeneration: 1
      status: 'False'
      lastTransitionTime: '2026-12-26T15:28:01Z'
      reason: Unschedulable
      message: '0/3 nodes are available: 1 Insufficient nvidia.com/gpu, 2 node(s) didn''t match Pod''s node affinity/selector. no new claims to deallocate, preemption: 0/3 nodes are available: 1 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling.'
