# A whole cluster with two common faults. The PodDisruptionBudget of web requires both of its pods, so a drain of n1 or n2
# hangs. Both pods of checkout run on n3.
#
#   kubectl gpustack-ha audit -f examples/shop.yaml --complete
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Node
    metadata: {name: n1, labels: {kubernetes.io/hostname: n1}}
    status: &ready
      allocatable: {cpu: "4", memory: 16Gi, pods: "110"}
      conditions: [{type: Ready, status: "True"}]
  - {apiVersion: v1, kind: Node, metadata: {name: n2, labels: {kubernetes.io/hostname: n2}}, status: *ready}
  - {apiVersion: v1, kind: Node, metadata: {name: n3, labels: {kubernetes.io/hostname: n3}}, status: *ready}
  - {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: shop}}

  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: &web
          containers:
            - name: web
              image: example.com/web:1.0
              resources: {requests: {cpu: 500m, memory: 256Mi}}
              readinessProbe: {httpGet: {path: /healthz, port: 8080}}
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: web-5d8f7c
      namespace: shop
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, controller: true}]
    spec:
      replicas: 2
      selector: {matchLabels: &web-labels {app: web, pod-template-hash: 5d8f7c}}
      template: {metadata: {labels: *web-labels}, spec: *web}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-5d8f7c-k2x9q
      namespace: shop
      labels: *web-labels
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-5d8f7c, controller: true}]
    spec: {<<: *web, nodeName: n1}
    status: &running
      phase: Running
      conditions:
        - {type: PodScheduled, status: "True", lastTransitionTime: "2026-01-05T09:00:00Z"}
        - {type: Ready, status: "True", lastTransitionTime: "2026-01-05T09:00:20Z"}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-5d8f7c-v7m4t
      namespace: shop
      labels: *web-labels
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-5d8f7c, controller: true}]
    spec: {<<: *web, nodeName: n2}
    status: *running
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: web, namespace: shop}
    spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
    status: {expectedPods: 2, currentHealthy: 2, desiredHealthy: 2, disruptionsAllowed: 0}

  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: checkout, namespace: shop}
    spec:
      replicas: 2
      selector: {matchLabels: {app: checkout}}
      template:
        metadata: {labels: {app: checkout}}
        spec: &checkout
          containers:
            - name: checkout
              image: example.com/checkout:1.0
              resources: {requests: {cpu: 500m, memory: 256Mi}}
              readinessProbe: {httpGet: {path: /healthz, port: 8080}}
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: checkout-7b6c94
      namespace: shop
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: checkout, controller: true}]
    spec:
      replicas: 2
      selector: {matchLabels: &checkout-labels {app: checkout, pod-template-hash: 7b6c94}}
      template: {metadata: {labels: *checkout-labels}, spec: *checkout}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: checkout-7b6c94-d4n8w
      namespace: shop
      labels: *checkout-labels
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: checkout-7b6c94, controller: true}]
    spec: {<<: *checkout, nodeName: n3}
    status: *running
  - apiVersion: v1
    kind: Pod
    metadata:
      name: checkout-7b6c94-r5z2h
      namespace: shop
      labels: *checkout-labels
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: checkout-7b6c94, controller: true}]
    spec: {<<: *checkout, nodeName: n3}
    status: *running
