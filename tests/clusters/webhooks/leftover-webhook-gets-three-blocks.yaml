# A webhook was left behind by an uninstall.
nodes: []
cases:
  the stalled rollout joins its block:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [rollout-stalls], hides: [rollout-stalls, replacement-not-created]}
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
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: injector}
webhooks:
- name: injector.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Fail
  clientConfig:
    service: {name: injector, namespace: tools, port: 443}
  rules:
  - apiGroups: ['']
    apiVersions: ['*']
    operations: [CREATE]
    resources: [pods]
  namespaceSelector:
    matchLabels: {inject: enabled}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop, creationTimestamp: '2026-02-20T10:00:00Z', generation: 1}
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
  namespace: shop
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
apiVersion: v1
kind: Pod
metadata:
  name: web-xkwp5t-k6gwc
  namespace: shop
  labels: {app: web, pod-template-hash: xkwp5t}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: web-xkwp5t, controller: true}
spec:
  containers:
  - name: main
    image: example.com/web:1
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
    image: example.com/web:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-xkwp5t-zgt2v
  namespace: shop
  labels: {app: web, pod-template-hash: xkwp5t}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: web-xkwp5t, controller: true}
spec:
  containers:
  - name: main
    image: example.com/web:1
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
    image: example.com/web:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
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
kind: Service
metadata: {name: dns, namespace: kube-system}
spec:
  clusterIP: 10.96.0.22
  selector: {app: dns}
  ports:
  - {port: 53, targetPort: 8080, protocol: TCP}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: dns-m9mlj
  namespace: kube-system
  labels: {kubernetes.io/service-name: dns}
addressType: IPv4
endpoints:
- addresses: [10.244.0.12]
  conditions: {ready: true, serving: true, terminating: false}
  nodeName: n1
  targetRef: {kind: Pod, name: dns-5qtpbj-x8r4h, namespace: kube-system}
- addresses: [10.244.0.13]
  conditions: {ready: true, serving: true, terminating: false}
  nodeName: n2
  targetRef: {kind: Pod, name: dns-5qtpbj-w4h8d, namespace: kube-system}
ports:
- {port: 8080, protocol: TCP}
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
  labels: {kubernetes.io/metadata.name: shop, inject: enabled}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: shop}
