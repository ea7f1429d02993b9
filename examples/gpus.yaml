# Two GPU nodes with one model each. The small model fits on the other node, and the large one does not.
#
#   kubectl gpustack-ha gpu -f examples/gpus.yaml --complete
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Node
    metadata: {name: gpu-1}
    status: &ready
      allocatable: {cpu: "32", memory: 256Gi, pods: "110", nvidia.com/gpu: "8"}
      conditions: [{type: Ready, status: "True"}]
  - apiVersion: v1
    kind: Node
    metadata: {name: gpu-2}
    status: {<<: *ready, allocatable: {cpu: "32", memory: 256Gi, pods: "110", nvidia.com/gpu: "4"}}
  - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: system-node-critical}, value: 2000001000}
  - {apiVersion: v1, kind: Namespace, metadata: {name: models}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: models}}

  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: chat, namespace: models}
    spec:
      replicas: 1
      selector: {matchLabels: {app: chat}}
      template:
        metadata: {labels: {app: chat}}
        spec: &chat
          containers:
            - name: engine
              image: example.com/engine:1.0
              resources: {requests: {nvidia.com/gpu: "4"}, limits: {nvidia.com/gpu: "4"}}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: chat-0
      namespace: models
      labels: {app: chat}
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: chat, controller: true}]
    spec: {<<: *chat, nodeName: gpu-1}
    status: {phase: Running, conditions: [{type: Ready, status: "True"}]}

  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: embeddings, namespace: models}
    spec:
      replicas: 1
      selector: {matchLabels: {app: embeddings}}
      template:
        metadata: {labels: {app: embeddings}}
        spec: &embeddings
          containers:
            - name: engine
              image: example.com/engine:1.0
              resources: {requests: {nvidia.com/gpu: "1"}, limits: {nvidia.com/gpu: "1"}}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: embeddings-0
      namespace: models
      labels: {app: embeddings}
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: embeddings, controller: true}]
    spec: {<<: *embeddings, nodeName: gpu-2}
    status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
