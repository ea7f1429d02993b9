# No pod can be created, because the only pod of a webhook is on the dead node.
nodes: []
cases:
  the answer opens with the webhook:
    {ask: [node-failure, n2], verdict: safe, exit: 0, shows: ['Something is broken now: a webhook']}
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
spec:
  taints:
  - {key: node.kubernetes.io/unreachable, effect: NoSchedule, timeAdded: '2026-03-02T09:20:00Z'}
  - {key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: '2026-03-02T09:20:00Z'}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  capacity: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions:
  - {type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T09:20:00Z', lastHeartbeatTime: '2026-03-02T09:19:00Z', reason: NodeStatusUnknown, message: Kubelet stopped posting node status.}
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
metadata: {name: policy, namespace: policy, creationTimestamp: '2026-02-20T10:00:00Z', generation: 1}
spec:
  replicas: 1
  selector:
    matchLabels: {app: policy}
  template:
    metadata:
      labels: {app: policy}
    spec:
      containers:
      - name: main
        image: example.com/policy:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
status:
  observedGeneration: 1
  replicas: 0
  updatedReplicas: 0
  readyReplicas: 0
  availableReplicas: 0
  conditions:
  - {type: Available, status: 'False', lastTransitionTime: '2026-03-02T09:20:00Z', reason: MinimumReplicasUnavailable}
  - {type: Progressing, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z', lastUpdateTime: '2026-02-20T10:00:00Z', reason: NewReplicaSetAvailable}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: policy-tvgb7d
  namespace: policy
  creationTimestamp: '2026-02-20T10:00:00Z'
  annotations: {deployment.kubernetes.io/revision: '1'}
  ownerReferences:
  - {apiVersion: apps/v1, kind: Deployment, name: policy, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels: {app: policy, pod-template-hash: tvgb7d}
  template:
    metadata:
      labels: {app: policy, pod-template-hash: tvgb7d}
    spec:
      containers:
      - name: main
        image: example.com/policy:1
        readinessProbe:
          httpGet: {path: /ready, port: 8080}
status:
  replicas: 0
  readyReplicas: 0
  conditions:
  - {type: ReplicaFailure, status: 'True', lastTransitionTime: '2026-03-02T09:25:00Z', reason: FailedCreate, message: 'Internal error occurred: failed calling webhook "policy.example.com": failed to call
      webhook: no endpoints available for service "policy"'}
---
apiVersion: v1
kind: Pod
metadata:
  name: policy-tvgb7d-ccm8v
  namespace: policy
  labels: {app: policy, pod-template-hash: tvgb7d}
  creationTimestamp: '2026-02-20T10:00:00Z'
  ownerReferences:
  - {apiVersion: apps/v1, kind: ReplicaSet, name: policy-tvgb7d, controller: true}
  deletionTimestamp: '2026-03-02T09:25:30Z'
  deletionGracePeriodSeconds: 30
spec:
  containers:
  - name: main
    image: example.com/policy:1
    readinessProbe:
      httpGet: {path: /ready, port: 8080}
  nodeName: n2
status:
  phase: Running
  startTime: '2026-02-20T10:00:00Z'
  conditions:
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  - {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:20:00Z'}
  - {type: PodScheduled, status: 'True', lastTransitionTime: '2026-02-20T10:00:00Z'}
  containerStatuses:
  - name: main
    image: example.com/policy:1
    ready: true
    restartCount: 0
    started: true
    state:
      running: {startedAt: '2026-02-20T10:00:06Z'}
---
apiVersion: v1
kind: Service
metadata: {name: policy, namespace: policy}
spec:
  clusterIP: 10.96.0.16
  selector: {app: policy}
  ports:
  - {port: 443, targetPort: 8080, protocol: TCP}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: policy-7bkcg
  namespace: policy
  labels: {kubernetes.io/service-name: policy}
addressType: IPv4
endpoints:
- addresses: [10.244.0.7]
  conditions: {ready: false, serving: false, terminating: true}
  nodeName: n2
  targetRef: {kind: Pod, name: policy-tvgb7d-ccm8v, namespace: policy}
ports:
- {port: 8080, protocol: TCP}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: policy}
webhooks:
- name: policy.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Fail
  clientConfig:
    service: {name: policy, namespace: policy, port: 443}
  rules:
  - apiGroups: ['']
    apiVersions: ['*']
    operations: [CREATE]
    resources: [pods]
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
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  conditions:
  - {type: Available, status: 'False', lastTransitionTime: '2026-03-02T09:20:00Z', reason: MinimumReplicasUnavailable}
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
status:
  replicas: 1
  readyReplicas: 1
  conditions:
  - {type: ReplicaFailure, status: 'True', lastTransitionTime: '2026-03-02T09:25:00Z', reason: FailedCreate, message: 'Internal error occurred: failed calling webhook "policy.example.com": failed to call
      webhook: no endpoints available for service "policy"'}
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
  deletionTimestamp: '2026-03-02T09:25:30Z'
  deletionGracePeriodSeconds: 30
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
  - {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:20:00Z'}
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
kind: Namespace
metadata:
  name: policy
  labels: {kubernetes.io/metadata.name: policy}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: policy}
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
