# The only pod of the current template crash-loops, and the Ready pods have an older one. A restart makes the same pod again, and stalls.
# Seen on a real 1.34.3 control plane, with a simulated kubelet that never made this image Ready. The waiting reason was added by hand.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '64', memory: 256Gi, nvidia.com/gpu: '8', pods: '250'}}
namespaces: [app]
cases:
  a restart may stall if the current template crash-loops:
    ask: [rollout-preflight, -n, app, --with, kubectl rollout restart deployment/web]
    verdict: at-risk
    exit: 1
    findings: [{rollout-stalls: at-risk}]
    shows: [crash-loops]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: app
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"web","namespace":"app"},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"web"}},"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"image":"registry.example/app:1","name":"app","readinessProbe":{"failureThreshold":3,"periodSeconds":5,"tcpSocket":{"port":8000}},"resources":{"requests":{"cpu":"100m"}}}]}}}}

    '
  managedFields:
    - manager: kubectl-client-side-apply
      operation: Update
      apiVersion: apps/v1
      time: '2026-12-26T15:35:15Z'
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
                  'f:resources': {'f:requests': {'f:cpu': {}}}
    - manager: kubectl-set
      operation: Update
      apiVersion: apps/v1
      time: '2026-12-26T15:35:28Z'
      fieldsType: FieldsV1
      fieldsV1: {'f:spec': {'f:template': {'f:spec': {'f:containers': {'k:{"name":"app"}': {'f:image': {}}}}}}}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: app
          image: 'registry.example/broken:2'
          resources: {requests: {cpu: 100m}}
          readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-586c55bf65
  namespace: app
  labels: {app: web, pod-template-hash: 586c55bf65}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}]
spec:
  replicas: 1
  selector: {matchLabels: {app: web, pod-template-hash: 586c55bf65}}
  template:
    metadata: {labels: {app: web, pod-template-hash: 586c55bf65}}
    spec:
      containers:
        - name: app
          image: 'registry.example/broken:2'
          resources: {requests: {cpu: 100m}}
          readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-5885999444
  namespace: app
  labels: {app: web, pod-template-hash: '5885999444'}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}]
spec:
  replicas: 2
  selector: {matchLabels: {app: web, pod-template-hash: '5885999444'}}
  template:
    metadata: {labels: {app: web, pod-template-hash: '5885999444'}}
    spec:
      containers:
        - name: app
          image: 'registry.example/app:1'
          resources: {requests: {cpu: 100m}}
          readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-586c55bf65-fzp87
  namespace: app
  labels: {app: web, pod-template-hash: 586c55bf65}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-586c55bf65, controller: true}]
spec:
  containers:
    - name: app
      image: 'registry.example/broken:2'
      resources: {requests: {cpu: 100m}}
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
  nodeName: n2
status:
  phase: Running
  conditions:
    - {type: ContainersReady, status: 'False', lastTransitionTime: '2026-12-26T15:35:32Z'}
    - {type: Ready, status: 'False', lastTransitionTime: '2026-12-26T15:35:32Z'}
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:35:28Z'}
  containerStatuses:
    - {name: app, state: {waiting: {reason: CrashLoopBackOff}}, ready: false, restartCount: 9, image: 'registry.example/broken:2'}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-5885999444-cd7mz
  namespace: app
  labels: {app: web, pod-template-hash: '5885999444'}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-5885999444, controller: true}]
spec:
  containers:
    - name: app
      image: 'registry.example/app:1'
      resources: {requests: {cpu: 100m}}
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
  nodeName: n3
status:
  phase: Running
  conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T15:35:19Z'}
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:35:15Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-5885999444-tqnt5
  namespace: app
  labels: {app: web, pod-template-hash: '5885999444'}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-5885999444, controller: true}]
spec:
  containers:
    - name: app
      image: 'registry.example/app:1'
      resources: {requests: {cpu: 100m}}
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
  nodeName: n1
status:
  phase: Running
  conditions:
    - {type: Ready, status: 'True', lastTransitionTime: '2026-12-26T15:35:20Z'}
    - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-12-26T15:35:15Z'}
