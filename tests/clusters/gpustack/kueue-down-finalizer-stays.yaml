# Kueue has no pod, so nothing removes its finalizer. The pod stays Terminating on n1, and the drain waits for it. Without --with the answer says so.
nodes: [n1, n2, n3]
allNodes: {allocatable: {nvidia.com/gpu: '2'}}
namespaces: [kueue-system]
run:
  app/llm:
    on: [n1]
    selector: {app: llm}
    labels: {kueue.x-k8s.io/queue-name: team, kueue.x-k8s.io/managed: 'true'}
    hashed: true
    requests: {nvidia.com/gpu: '1'}
    container:
      name: app
      image: 'registry.example/app:1'
      resources: {limits: {nvidia.com/gpu: '1'}}
      readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
    startup: 20
    object: {metadata: {labels: {kueue.x-k8s.io/queue-name: team}}}
    replicaSet: {spec: {selector: {matchLabels: {kueue.x-k8s.io/queue-name: team, kueue.x-k8s.io/managed: 'true'}}}}
    pod: {metadata: {finalizers: [kueue.x-k8s.io/managed]}}
cases:
  a pod that a scale-down deletes keeps its finalizer while Kueue is down:
    ask: [drain-preflight, n1, --with, kubectl scale deployment/llm -n app --replicas=0]
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [{stuck-terminating: unsafe}]
    shows: [finalizer]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kueue-controller-manager
  labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
  namespace: kueue-system
spec:
  selector: {matchLabels: {app: kueue-controller-manager}}
  template:
    metadata: {labels: {app: kueue-controller-manager, app.kubernetes.io/name: kueue, control-plane: controller-manager}}
    spec:
      containers:
        - name: manager
          image: 'registry.k8s.io/kueue/kueue:v0.17.0'
          resources: {requests: {cpu: 100m}}
          readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
  replicas: 0
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: kueue-controller-manager-5d8f7c9b6
  namespace: kueue-system
  labels: {app: kueue-controller-manager, app.kubernetes.io/name: kueue, control-plane: controller-manager, pod-template-hash: '1'}
  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: kueue-controller-manager, controller: true}]
spec:
  replicas: 0
  selector:
    matchLabels:
      app: kueue-controller-manager
      app.kubernetes.io/name: kueue
      control-plane: controller-manager
      pod-template-hash: '1'
  template:
    metadata:
      labels: {app: kueue-controller-manager, app.kubernetes.io/name: kueue, control-plane: controller-manager, pod-template-hash: '1'}
    spec:
      containers:
        - name: manager
          image: 'registry.k8s.io/kueue/kueue:v0.17.0'
          resources: {requests: {cpu: 100m}}
          readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 5}
