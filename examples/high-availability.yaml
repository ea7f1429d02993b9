# A whole cluster: three control-plane nodes with GPUStack's operator, installed with the values of its page on high
# availability, and with matchLabelKeys in Kueue's spread.
# Draining cp-1 is safe; the third replica of the worker and of Kueue wait for the uncordon.
#
#   kubectl gpustack-ha drain-preflight cp-1 -f examples/high-availability.yaml --complete
---
apiVersion: v1
kind: Node
metadata:
  name: cp-1
  labels:
    kubernetes.io/hostname: cp-1
    kubernetes.io/os: linux
    topology.kubernetes.io/zone: a
    node-role.kubernetes.io/control-plane: ""
spec:
  taints:
    - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
status:
  allocatable: {cpu: "8", memory: 32Gi, pods: "110"}
  conditions:
    - {type: Ready, status: "True"}
---
apiVersion: v1
kind: Node
metadata:
  name: cp-2
  labels:
    kubernetes.io/hostname: cp-2
    kubernetes.io/os: linux
    topology.kubernetes.io/zone: b
    node-role.kubernetes.io/control-plane: ""
spec:
  taints:
    - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
status:
  allocatable: {cpu: "8", memory: 32Gi, pods: "110"}
  conditions:
    - {type: Ready, status: "True"}
---
apiVersion: v1
kind: Node
metadata:
  name: cp-3
  labels:
    kubernetes.io/hostname: cp-3
    kubernetes.io/os: linux
    topology.kubernetes.io/zone: c
    node-role.kubernetes.io/control-plane: ""
spec:
  taints:
    - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
status:
  allocatable: {cpu: "8", memory: 32Gi, pods: "110"}
  conditions:
    - {type: Ready, status: "True"}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: system-cluster-critical
value: 2000000000
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: system-node-critical
value: 2000001000
---
apiVersion: v1
kind: Namespace
metadata:
  name: kube-system
  labels: {kubernetes.io/metadata.name: kube-system}
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  name: gpustack-system
  labels: {kubernetes.io/metadata.name: gpustack-system}
status: {phase: Active}
---
apiVersion: v1
kind: Namespace
metadata:
  name: team-a
  labels: {kubernetes.io/metadata.name: team-a}
status: {phase: Active}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpustack-operator-worker
  namespace: gpustack-system
  uid: deployment-gpustack-operator-worker
  generation: 1
  labels:
    app.kubernetes.io/part-of: gpustack-operator
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: gpustack-operator-worker
    app.kubernetes.io/instance: gpustack-operator
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: gpustack-operator-0.9.2
spec:
  replicas: 3
  strategy: {type: Recreate}
  selector:
    matchLabels:
      app.kubernetes.io/part-of: gpustack-operator
      app.kubernetes.io/component: operator
      app.kubernetes.io/name: gpustack-operator-worker
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: gpustack-operator
        app.kubernetes.io/component: operator
        app.kubernetes.io/name: gpustack-operator-worker
    spec:
      containers:
        - name: main
          image: docker.io/gpustack/gpustack-operator:v0.9.2
          args: [gpustack-operator, worker, --secure-port=31443, "--disable-applications=*"]
          ports:
            - {name: https, containerPort: 31443}
          readinessProbe:
            httpGet: {scheme: HTTPS, path: /readyz, port: https}
          resources: {requests: {cpu: 100m, memory: 128Mi}}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/part-of: gpustack-operator
              app.kubernetes.io/component: operator
              app.kubernetes.io/name: gpustack-operator-worker
status: {observedGeneration: 1, replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: gpustack-operator-worker-645ff7d7c5
  namespace: gpustack-system
  uid: replicaset-gpustack-operator-worker
  generation: 1
  labels:
    app.kubernetes.io/part-of: gpustack-operator
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: gpustack-operator-worker
    pod-template-hash: 645ff7d7c5
  ownerReferences:
    - {apiVersion: apps/v1, kind: Deployment, name: gpustack-operator-worker, uid: deployment-gpustack-operator-worker, controller: true}
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/part-of: gpustack-operator
      app.kubernetes.io/component: operator
      app.kubernetes.io/name: gpustack-operator-worker
      pod-template-hash: 645ff7d7c5
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: gpustack-operator
        app.kubernetes.io/component: operator
        app.kubernetes.io/name: gpustack-operator-worker
        pod-template-hash: 645ff7d7c5
    spec:
      containers:
        - name: main
          image: docker.io/gpustack/gpustack-operator:v0.9.2
          args: [gpustack-operator, worker, --secure-port=31443, "--disable-applications=*"]
          ports:
            - {name: https, containerPort: 31443}
          readinessProbe:
            httpGet: {scheme: HTTPS, path: /readyz, port: https}
          resources: {requests: {cpu: 100m, memory: 128Mi}}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/part-of: gpustack-operator
              app.kubernetes.io/component: operator
              app.kubernetes.io/name: gpustack-operator-worker
status: {observedGeneration: 1, replicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: gpustack-operator-worker-645ff7d7c5-dv2rt
  namespace: gpustack-system
  uid: pod-gpustack-operator-worker-645ff7d7c5-dv2rt
  labels:
    app.kubernetes.io/part-of: gpustack-operator
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: gpustack-operator-worker
    pod-template-hash: 645ff7d7c5
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: gpustack-operator-worker-645ff7d7c5, uid: replicaset-gpustack-operator-worker, controller: true}
spec:
  nodeName: cp-1
  containers:
    - name: main
      image: docker.io/gpustack/gpustack-operator:v0.9.2
      args: [gpustack-operator, worker, --secure-port=31443, "--disable-applications=*"]
      ports:
        - {name: https, containerPort: 31443}
      readinessProbe:
        httpGet: {scheme: HTTPS, path: /readyz, port: https}
      resources: {requests: {cpu: 100m, memory: 128Mi}}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels:
          app.kubernetes.io/part-of: gpustack-operator
          app.kubernetes.io/component: operator
          app.kubernetes.io/name: gpustack-operator-worker
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: main, ready: true, started: true, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: gpustack-operator-worker-645ff7d7c5-8m4zk
  namespace: gpustack-system
  uid: pod-gpustack-operator-worker-645ff7d7c5-8m4zk
  labels:
    app.kubernetes.io/part-of: gpustack-operator
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: gpustack-operator-worker
    pod-template-hash: 645ff7d7c5
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: gpustack-operator-worker-645ff7d7c5, uid: replicaset-gpustack-operator-worker, controller: true}
spec:
  nodeName: cp-2
  containers:
    - name: main
      image: docker.io/gpustack/gpustack-operator:v0.9.2
      args: [gpustack-operator, worker, --secure-port=31443, "--disable-applications=*"]
      ports:
        - {name: https, containerPort: 31443}
      readinessProbe:
        httpGet: {scheme: HTTPS, path: /readyz, port: https}
      resources: {requests: {cpu: 100m, memory: 128Mi}}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels:
          app.kubernetes.io/part-of: gpustack-operator
          app.kubernetes.io/component: operator
          app.kubernetes.io/name: gpustack-operator-worker
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: main, ready: true, started: true, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: gpustack-operator-worker-645ff7d7c5-wq9sj
  namespace: gpustack-system
  uid: pod-gpustack-operator-worker-645ff7d7c5-wq9sj
  labels:
    app.kubernetes.io/part-of: gpustack-operator
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: gpustack-operator-worker
    pod-template-hash: 645ff7d7c5
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: gpustack-operator-worker-645ff7d7c5, uid: replicaset-gpustack-operator-worker, controller: true}
spec:
  nodeName: cp-3
  containers:
    - name: main
      image: docker.io/gpustack/gpustack-operator:v0.9.2
      args: [gpustack-operator, worker, --secure-port=31443, "--disable-applications=*"]
      ports:
        - {name: https, containerPort: 31443}
      readinessProbe:
        httpGet: {scheme: HTTPS, path: /readyz, port: https}
      resources: {requests: {cpu: 100m, memory: 128Mi}}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels:
          app.kubernetes.io/part-of: gpustack-operator
          app.kubernetes.io/component: operator
          app.kubernetes.io/name: gpustack-operator-worker
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: main, ready: true, started: true, state: {running: {}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gpustack-operator-worker
  namespace: gpustack-system
  generation: 1
spec:
  minAvailable: 2
  selector:
    matchLabels:
      app.kubernetes.io/part-of: gpustack-operator
      app.kubernetes.io/component: operator
      app.kubernetes.io/name: gpustack-operator-worker
status: {observedGeneration: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3, disruptionsAllowed: 1}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kueue-controller-manager
  namespace: gpustack-system
  uid: deployment-kueue-controller-manager
  generation: 1
  labels:
    app.kubernetes.io/name: kueue
    app.kubernetes.io/instance: gpustack-operator
    control-plane: controller-manager
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 3
  strategy: {type: RollingUpdate}
  selector:
    matchLabels:
      app.kubernetes.io/name: kueue
      app.kubernetes.io/instance: gpustack-operator
      control-plane: controller-manager
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kueue
        app.kubernetes.io/instance: gpustack-operator
        control-plane: controller-manager
    spec:
      terminationGracePeriodSeconds: 10
      containers:
        - name: manager
          image: docker.io/gpustack/mirrored-kueue:v0.18.9
          ports:
            - {name: visibility, containerPort: 8082}
            - {name: webhook-server, containerPort: 9443}
          readinessProbe:
            httpGet: {path: /readyz, port: 8081}
          resources: {requests: {cpu: 100m, memory: 128Mi}}
      volumes:
        - name: visibility
          emptyDir: {}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
          matchLabelKeys: [pod-template-hash]
status: {observedGeneration: 1, replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: kueue-controller-manager-74f7d7bd55
  namespace: gpustack-system
  uid: replicaset-kueue-controller-manager
  generation: 1
  labels:
    app.kubernetes.io/name: kueue
    app.kubernetes.io/instance: gpustack-operator
    control-plane: controller-manager
    pod-template-hash: 74f7d7bd55
  ownerReferences:
    - {apiVersion: apps/v1, kind: Deployment, name: kueue-controller-manager, uid: deployment-kueue-controller-manager, controller: true}
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: kueue
      app.kubernetes.io/instance: gpustack-operator
      control-plane: controller-manager
      pod-template-hash: 74f7d7bd55
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kueue
        app.kubernetes.io/instance: gpustack-operator
        control-plane: controller-manager
        pod-template-hash: 74f7d7bd55
    spec:
      terminationGracePeriodSeconds: 10
      containers:
        - name: manager
          image: docker.io/gpustack/mirrored-kueue:v0.18.9
          ports:
            - {name: visibility, containerPort: 8082}
            - {name: webhook-server, containerPort: 9443}
          readinessProbe:
            httpGet: {path: /readyz, port: 8081}
          resources: {requests: {cpu: 100m, memory: 128Mi}}
      volumes:
        - name: visibility
          emptyDir: {}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
          matchLabelKeys: [pod-template-hash]
status: {observedGeneration: 1, replicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: kueue-controller-manager-74f7d7bd55-gq6tc
  namespace: gpustack-system
  uid: pod-kueue-controller-manager-74f7d7bd55-gq6tc
  labels:
    app.kubernetes.io/name: kueue
    app.kubernetes.io/instance: gpustack-operator
    control-plane: controller-manager
    pod-template-hash: 74f7d7bd55
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: kueue-controller-manager-74f7d7bd55, uid: replicaset-kueue-controller-manager, controller: true}
spec:
  nodeName: cp-1
  terminationGracePeriodSeconds: 10
  containers:
    - name: manager
      image: docker.io/gpustack/mirrored-kueue:v0.18.9
      ports:
        - {name: visibility, containerPort: 8082}
        - {name: webhook-server, containerPort: 9443}
      readinessProbe:
        httpGet: {path: /readyz, port: 8081}
      resources: {requests: {cpu: 100m, memory: 128Mi}}
  volumes:
    - name: visibility
      emptyDir: {}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
      matchLabelKeys: [pod-template-hash]
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: manager, ready: true, started: true, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: kueue-controller-manager-74f7d7bd55-2hbbm
  namespace: gpustack-system
  uid: pod-kueue-controller-manager-74f7d7bd55-2hbbm
  labels:
    app.kubernetes.io/name: kueue
    app.kubernetes.io/instance: gpustack-operator
    control-plane: controller-manager
    pod-template-hash: 74f7d7bd55
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: kueue-controller-manager-74f7d7bd55, uid: replicaset-kueue-controller-manager, controller: true}
spec:
  nodeName: cp-2
  terminationGracePeriodSeconds: 10
  containers:
    - name: manager
      image: docker.io/gpustack/mirrored-kueue:v0.18.9
      ports:
        - {name: visibility, containerPort: 8082}
        - {name: webhook-server, containerPort: 9443}
      readinessProbe:
        httpGet: {path: /readyz, port: 8081}
      resources: {requests: {cpu: 100m, memory: 128Mi}}
  volumes:
    - name: visibility
      emptyDir: {}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
      matchLabelKeys: [pod-template-hash]
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: manager, ready: true, started: true, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: kueue-controller-manager-74f7d7bd55-x9f4l
  namespace: gpustack-system
  uid: pod-kueue-controller-manager-74f7d7bd55-x9f4l
  labels:
    app.kubernetes.io/name: kueue
    app.kubernetes.io/instance: gpustack-operator
    control-plane: controller-manager
    pod-template-hash: 74f7d7bd55
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: kueue-controller-manager-74f7d7bd55, uid: replicaset-kueue-controller-manager, controller: true}
spec:
  nodeName: cp-3
  terminationGracePeriodSeconds: 10
  containers:
    - name: manager
      image: docker.io/gpustack/mirrored-kueue:v0.18.9
      ports:
        - {name: visibility, containerPort: 8082}
        - {name: webhook-server, containerPort: 9443}
      readinessProbe:
        httpGet: {path: /readyz, port: 8081}
      resources: {requests: {cpu: 100m, memory: 128Mi}}
  volumes:
    - name: visibility
      emptyDir: {}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
      matchLabelKeys: [pod-template-hash]
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: manager, ready: true, started: true, state: {running: {}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kueue-manager-pdb
  namespace: gpustack-system
  generation: 1
spec:
  minAvailable: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: kueue
      app.kubernetes.io/instance: gpustack-operator
      control-plane: controller-manager
status: {observedGeneration: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3, disruptionsAllowed: 1}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: node-feature-discovery-master
  namespace: gpustack-system
  uid: deployment-node-feature-discovery-master
  generation: 1
  labels:
    app.kubernetes.io/name: node-feature-discovery
    app.kubernetes.io/instance: gpustack-operator
    role: master
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 3
  strategy: {type: RollingUpdate}
  selector:
    matchLabels:
      app.kubernetes.io/name: node-feature-discovery
      app.kubernetes.io/instance: gpustack-operator
      role: master
  template:
    metadata:
      labels:
        app.kubernetes.io/name: node-feature-discovery
        app.kubernetes.io/instance: gpustack-operator
        role: master
    spec:
      containers:
        - name: master
          image: docker.io/gpustack/mirrored-node-feature-discovery:v0.19.0
          args: [-enable-leader-election, -port=8080]
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
          resources: {requests: {cpu: 100m, memory: 128Mi}}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
status: {observedGeneration: 1, replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: node-feature-discovery-master-7b66674c5d
  namespace: gpustack-system
  uid: replicaset-node-feature-discovery-master
  generation: 1
  labels:
    app.kubernetes.io/name: node-feature-discovery
    app.kubernetes.io/instance: gpustack-operator
    role: master
    pod-template-hash: 7b66674c5d
  ownerReferences:
    - {apiVersion: apps/v1, kind: Deployment, name: node-feature-discovery-master, uid: deployment-node-feature-discovery-master, controller: true}
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: node-feature-discovery
      app.kubernetes.io/instance: gpustack-operator
      role: master
      pod-template-hash: 7b66674c5d
  template:
    metadata:
      labels:
        app.kubernetes.io/name: node-feature-discovery
        app.kubernetes.io/instance: gpustack-operator
        role: master
        pod-template-hash: 7b66674c5d
    spec:
      containers:
        - name: master
          image: docker.io/gpustack/mirrored-node-feature-discovery:v0.19.0
          args: [-enable-leader-election, -port=8080]
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
          resources: {requests: {cpu: 100m, memory: 128Mi}}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
status: {observedGeneration: 1, replicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: node-feature-discovery-master-7b66674c5d-kx2vh
  namespace: gpustack-system
  uid: pod-node-feature-discovery-master-7b66674c5d-kx2vh
  labels:
    app.kubernetes.io/name: node-feature-discovery
    app.kubernetes.io/instance: gpustack-operator
    role: master
    pod-template-hash: 7b66674c5d
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: node-feature-discovery-master-7b66674c5d, uid: replicaset-node-feature-discovery-master, controller: true}
spec:
  nodeName: cp-1
  containers:
    - name: master
      image: docker.io/gpustack/mirrored-node-feature-discovery:v0.19.0
      args: [-enable-leader-election, -port=8080]
      ports:
        - {name: http, containerPort: 8080}
      readinessProbe:
        httpGet: {path: /healthz, port: http}
      resources: {requests: {cpu: 100m, memory: 128Mi}}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: master, ready: true, started: true, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: node-feature-discovery-master-7b66674c5d-m4r7p
  namespace: gpustack-system
  uid: pod-node-feature-discovery-master-7b66674c5d-m4r7p
  labels:
    app.kubernetes.io/name: node-feature-discovery
    app.kubernetes.io/instance: gpustack-operator
    role: master
    pod-template-hash: 7b66674c5d
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: node-feature-discovery-master-7b66674c5d, uid: replicaset-node-feature-discovery-master, controller: true}
spec:
  nodeName: cp-2
  containers:
    - name: master
      image: docker.io/gpustack/mirrored-node-feature-discovery:v0.19.0
      args: [-enable-leader-election, -port=8080]
      ports:
        - {name: http, containerPort: 8080}
      readinessProbe:
        httpGet: {path: /healthz, port: http}
      resources: {requests: {cpu: 100m, memory: 128Mi}}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: master, ready: true, started: true, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: node-feature-discovery-master-7b66674c5d-zt8nc
  namespace: gpustack-system
  uid: pod-node-feature-discovery-master-7b66674c5d-zt8nc
  labels:
    app.kubernetes.io/name: node-feature-discovery
    app.kubernetes.io/instance: gpustack-operator
    role: master
    pod-template-hash: 7b66674c5d
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: node-feature-discovery-master-7b66674c5d, uid: replicaset-node-feature-discovery-master, controller: true}
spec:
  nodeName: cp-3
  containers:
    - name: master
      image: docker.io/gpustack/mirrored-node-feature-discovery:v0.19.0
      args: [-enable-leader-election, -port=8080]
      ports:
        - {name: http, containerPort: 8080}
      readinessProbe:
        httpGet: {path: /healthz, port: http}
      resources: {requests: {cpu: 100m, memory: 128Mi}}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: master, ready: true, started: true, state: {running: {}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: node-feature-discovery-master
  namespace: gpustack-system
  generation: 1
spec:
  minAvailable: 2
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: node-feature-discovery
      app.kubernetes.io/instance: gpustack-operator
      role: master
status: {observedGeneration: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3, disruptionsAllowed: 1}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: node-feature-discovery-gc
  namespace: gpustack-system
  uid: deployment-node-feature-discovery-gc
  generation: 1
  labels:
    app.kubernetes.io/name: node-feature-discovery
    app.kubernetes.io/instance: gpustack-operator
    role: gc
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 1
  strategy: {type: RollingUpdate}
  selector:
    matchLabels:
      app.kubernetes.io/name: node-feature-discovery
      app.kubernetes.io/instance: gpustack-operator
      role: gc
  template:
    metadata:
      labels: {app.kubernetes.io/name: node-feature-discovery, app.kubernetes.io/instance: gpustack-operator, role: gc}
    spec:
      containers:
        - name: gc
          image: docker.io/gpustack/mirrored-node-feature-discovery:v0.19.0
          args: [-gc-interval=1h]
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
          resources: {requests: {cpu: 100m, memory: 128Mi}}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: node-feature-discovery-gc-6c9d8f7b44
  namespace: gpustack-system
  uid: replicaset-node-feature-discovery-gc
  generation: 1
  labels:
    app.kubernetes.io/name: node-feature-discovery
    app.kubernetes.io/instance: gpustack-operator
    role: gc
    pod-template-hash: 6c9d8f7b44
  ownerReferences:
    - {apiVersion: apps/v1, kind: Deployment, name: node-feature-discovery-gc, uid: deployment-node-feature-discovery-gc, controller: true}
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: node-feature-discovery
      app.kubernetes.io/instance: gpustack-operator
      role: gc
      pod-template-hash: 6c9d8f7b44
  template:
    metadata:
      labels:
        app.kubernetes.io/name: node-feature-discovery
        app.kubernetes.io/instance: gpustack-operator
        role: gc
        pod-template-hash: 6c9d8f7b44
    spec:
      containers:
        - name: gc
          image: docker.io/gpustack/mirrored-node-feature-discovery:v0.19.0
          args: [-gc-interval=1h]
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
          resources: {requests: {cpu: 100m, memory: 128Mi}}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
status: {observedGeneration: 1, replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: v1
kind: Pod
metadata:
  name: node-feature-discovery-gc-6c9d8f7b44-b5hvq
  namespace: gpustack-system
  uid: pod-node-feature-discovery-gc-6c9d8f7b44-b5hvq
  labels:
    app.kubernetes.io/name: node-feature-discovery
    app.kubernetes.io/instance: gpustack-operator
    role: gc
    pod-template-hash: 6c9d8f7b44
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: node-feature-discovery-gc-6c9d8f7b44, uid: replicaset-node-feature-discovery-gc, controller: true}
spec:
  nodeName: cp-2
  containers:
    - name: gc
      image: docker.io/gpustack/mirrored-node-feature-discovery:v0.19.0
      args: [-gc-interval=1h]
      ports:
        - {name: http, containerPort: 8080}
      readinessProbe:
        httpGet: {path: /healthz, port: http}
      resources: {requests: {cpu: 100m, memory: 128Mi}}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: gc, ready: true, started: true, state: {running: {}}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: csi-nfs-controller
  namespace: gpustack-system
  uid: deployment-csi-nfs-controller
  generation: 1
  labels: {app: csi-nfs-controller, app.kubernetes.io/instance: gpustack-operator, app.kubernetes.io/managed-by: Helm}
spec:
  replicas: 2
  strategy: {type: RollingUpdate}
  selector:
    matchLabels: {app: csi-nfs-controller}
  template:
    metadata:
      labels: {app: csi-nfs-controller}
    spec:
      hostNetwork: true
      containers:
        - name: csi-provisioner
          image: docker.io/gpustack/mirrored-csi-provisioner:v6.3.0
          args: [--leader-election, --leader-election-namespace=gpustack-system]
        - name: liveness-probe
          image: docker.io/gpustack/mirrored-csi-livenessprobe:v2.19.0
          args: [--csi-address=/csi/csi.sock, "--http-endpoint=localhost:29652"]
        - name: nfs
          image: docker.io/gpustack/mirrored-csi-nfs-driver:v4.13.4
          args: [--drivername=nfs.csi.gpustack.ai]
          livenessProbe:
            httpGet: {host: localhost, path: /healthz, port: 29652}
      volumes:
        - name: socket-dir
          emptyDir: {}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app: csi-nfs-controller}
status: {observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: csi-nfs-controller-5c9f7d5d5b
  namespace: gpustack-system
  uid: replicaset-csi-nfs-controller
  generation: 1
  labels: {app: csi-nfs-controller, pod-template-hash: 5c9f7d5d5b}
  ownerReferences:
    - {apiVersion: apps/v1, kind: Deployment, name: csi-nfs-controller, uid: deployment-csi-nfs-controller, controller: true}
spec:
  replicas: 2
  selector:
    matchLabels: {app: csi-nfs-controller, pod-template-hash: 5c9f7d5d5b}
  template:
    metadata:
      labels: {app: csi-nfs-controller, pod-template-hash: 5c9f7d5d5b}
    spec:
      hostNetwork: true
      containers:
        - name: csi-provisioner
          image: docker.io/gpustack/mirrored-csi-provisioner:v6.3.0
          args: [--leader-election, --leader-election-namespace=gpustack-system]
        - name: liveness-probe
          image: docker.io/gpustack/mirrored-csi-livenessprobe:v2.19.0
          args: [--csi-address=/csi/csi.sock, "--http-endpoint=localhost:29652"]
        - name: nfs
          image: docker.io/gpustack/mirrored-csi-nfs-driver:v4.13.4
          args: [--drivername=nfs.csi.gpustack.ai]
          livenessProbe:
            httpGet: {host: localhost, path: /healthz, port: 29652}
      volumes:
        - name: socket-dir
          emptyDir: {}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app: csi-nfs-controller}
status: {observedGeneration: 1, replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: csi-nfs-controller-5c9f7d5d5b-m9k4q
  namespace: gpustack-system
  uid: pod-csi-nfs-controller-5c9f7d5d5b-m9k4q
  labels: {app: csi-nfs-controller, pod-template-hash: 5c9f7d5d5b}
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: csi-nfs-controller-5c9f7d5d5b, uid: replicaset-csi-nfs-controller, controller: true}
spec:
  nodeName: cp-1
  hostNetwork: true
  containers:
    - name: csi-provisioner
      image: docker.io/gpustack/mirrored-csi-provisioner:v6.3.0
      args: [--leader-election, --leader-election-namespace=gpustack-system]
    - name: liveness-probe
      image: docker.io/gpustack/mirrored-csi-livenessprobe:v2.19.0
      args: [--csi-address=/csi/csi.sock, "--http-endpoint=localhost:29652"]
    - name: nfs
      image: docker.io/gpustack/mirrored-csi-nfs-driver:v4.13.4
      args: [--drivername=nfs.csi.gpustack.ai]
      livenessProbe:
        httpGet: {host: localhost, path: /healthz, port: 29652}
  volumes:
    - name: socket-dir
      emptyDir: {}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels: {app: csi-nfs-controller}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: csi-provisioner, ready: true, started: true, state: {running: {}}}
    - {name: liveness-probe, ready: true, started: true, state: {running: {}}}
    - {name: nfs, ready: true, started: true, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: csi-nfs-controller-5c9f7d5d5b-w2x6t
  namespace: gpustack-system
  uid: pod-csi-nfs-controller-5c9f7d5d5b-w2x6t
  labels: {app: csi-nfs-controller, pod-template-hash: 5c9f7d5d5b}
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: csi-nfs-controller-5c9f7d5d5b, uid: replicaset-csi-nfs-controller, controller: true}
spec:
  nodeName: cp-2
  hostNetwork: true
  containers:
    - name: csi-provisioner
      image: docker.io/gpustack/mirrored-csi-provisioner:v6.3.0
      args: [--leader-election, --leader-election-namespace=gpustack-system]
    - name: liveness-probe
      image: docker.io/gpustack/mirrored-csi-livenessprobe:v2.19.0
      args: [--csi-address=/csi/csi.sock, "--http-endpoint=localhost:29652"]
    - name: nfs
      image: docker.io/gpustack/mirrored-csi-nfs-driver:v4.13.4
      args: [--drivername=nfs.csi.gpustack.ai]
      livenessProbe:
        httpGet: {host: localhost, path: /healthz, port: 29652}
  volumes:
    - name: socket-dir
      emptyDir: {}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels: {app: csi-nfs-controller}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: csi-provisioner, ready: true, started: true, state: {running: {}}}
    - {name: liveness-probe, ready: true, started: true, state: {running: {}}}
    - {name: nfs, ready: true, started: true, state: {running: {}}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: csi-s3-controller
  namespace: gpustack-system
  uid: deployment-csi-s3-controller
  generation: 1
  labels: {app: csi-s3-controller, app.kubernetes.io/instance: gpustack-operator, app.kubernetes.io/managed-by: Helm}
spec:
  replicas: 2
  strategy: {type: RollingUpdate}
  selector:
    matchLabels: {app: csi-s3-controller}
  template:
    metadata:
      labels: {app: csi-s3-controller}
    spec:
      containers:
        - name: csi-provisioner
          image: docker.io/gpustack/mirrored-csi-provisioner:v6.3.0
          args: [--leader-election, --leader-election-namespace=gpustack-system]
        - name: s3
          image: docker.io/gpustack/mirrored-csi-s3-driver:v0.43.7
          args: [--drivername=s3.csi.gpustack.ai]
      volumes:
        - name: socket-dir
          emptyDir: {}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
status: {observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: csi-s3-controller-65d776b67f
  namespace: gpustack-system
  uid: replicaset-csi-s3-controller
  generation: 1
  labels: {app: csi-s3-controller, pod-template-hash: 65d776b67f}
  ownerReferences:
    - {apiVersion: apps/v1, kind: Deployment, name: csi-s3-controller, uid: deployment-csi-s3-controller, controller: true}
spec:
  replicas: 2
  selector:
    matchLabels: {app: csi-s3-controller, pod-template-hash: 65d776b67f}
  template:
    metadata:
      labels: {app: csi-s3-controller, pod-template-hash: 65d776b67f}
    spec:
      containers:
        - name: csi-provisioner
          image: docker.io/gpustack/mirrored-csi-provisioner:v6.3.0
          args: [--leader-election, --leader-election-namespace=gpustack-system]
        - name: s3
          image: docker.io/gpustack/mirrored-csi-s3-driver:v0.43.7
          args: [--drivername=s3.csi.gpustack.ai]
      volumes:
        - name: socket-dir
          emptyDir: {}
      tolerations:
        - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
        - {key: CriticalAddonsOnly, operator: Exists}
status: {observedGeneration: 1, replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: v1
kind: Pod
metadata:
  name: csi-s3-controller-65d776b67f-vxst2
  namespace: gpustack-system
  uid: pod-csi-s3-controller-65d776b67f-vxst2
  labels: {app: csi-s3-controller, pod-template-hash: 65d776b67f}
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: csi-s3-controller-65d776b67f, uid: replicaset-csi-s3-controller, controller: true}
spec:
  nodeName: cp-1
  containers:
    - name: csi-provisioner
      image: docker.io/gpustack/mirrored-csi-provisioner:v6.3.0
      args: [--leader-election, --leader-election-namespace=gpustack-system]
    - name: s3
      image: docker.io/gpustack/mirrored-csi-s3-driver:v0.43.7
      args: [--drivername=s3.csi.gpustack.ai]
  volumes:
    - name: socket-dir
      emptyDir: {}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: csi-provisioner, ready: true, started: true, state: {running: {}}}
    - {name: s3, ready: true, started: true, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: csi-s3-controller-65d776b67f-j7c9d
  namespace: gpustack-system
  uid: pod-csi-s3-controller-65d776b67f-j7c9d
  labels: {app: csi-s3-controller, pod-template-hash: 65d776b67f}
  ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: csi-s3-controller-65d776b67f, uid: replicaset-csi-s3-controller, controller: true}
spec:
  nodeName: cp-3
  containers:
    - name: csi-provisioner
      image: docker.io/gpustack/mirrored-csi-provisioner:v6.3.0
      args: [--leader-election, --leader-election-namespace=gpustack-system]
    - name: s3
      image: docker.io/gpustack/mirrored-csi-s3-driver:v0.43.7
      args: [--drivername=s3.csi.gpustack.ai]
  volumes:
    - name: socket-dir
      emptyDir: {}
  tolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}
    - {key: CriticalAddonsOnly, operator: Exists}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: csi-provisioner, ready: true, started: true, state: {running: {}}}
    - {name: s3, ready: true, started: true, state: {running: {}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: gpustack-operator-model-manager
  namespace: gpustack-system
  uid: daemonset-gpustack-operator-model-manager
  generation: 1
spec:
  selector:
    matchLabels:
      app.kubernetes.io/part-of: gpustack-operator
      app.kubernetes.io/component: model-manager
      app.kubernetes.io/name: gpustack-operator-model-manager
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: gpustack-operator
        app.kubernetes.io/component: model-manager
        app.kubernetes.io/name: gpustack-operator-model-manager
    spec:
      containers:
        - name: main
          image: docker.io/gpustack/gpustack-operator:v0.9.2
          args: [gpustack-operator, model-manager]
      volumes:
        - name: tmp-dir
          emptyDir: {}
      tolerations:
        - {operator: Exists}
status: {observedGeneration: 1, desiredNumberScheduled: 3, currentNumberScheduled: 3, numberReady: 3}
---
apiVersion: v1
kind: Pod
metadata:
  name: gpustack-operator-model-manager-5kqzw
  namespace: gpustack-system
  uid: pod-gpustack-operator-model-manager-5kqzw
  labels:
    app.kubernetes.io/part-of: gpustack-operator
    app.kubernetes.io/component: model-manager
    app.kubernetes.io/name: gpustack-operator-model-manager
  ownerReferences:
    - {apiVersion: apps/v1, kind: DaemonSet, name: gpustack-operator-model-manager, uid: daemonset-gpustack-operator-model-manager, controller: true}
spec:
  nodeName: cp-1
  containers:
    - name: main
      image: docker.io/gpustack/gpustack-operator:v0.9.2
      args: [gpustack-operator, model-manager]
  volumes:
    - name: tmp-dir
      emptyDir: {}
  tolerations:
    - {operator: Exists}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: main, ready: true, started: true, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: gpustack-operator-model-manager-8v2bn
  namespace: gpustack-system
  uid: pod-gpustack-operator-model-manager-8v2bn
  labels:
    app.kubernetes.io/part-of: gpustack-operator
    app.kubernetes.io/component: model-manager
    app.kubernetes.io/name: gpustack-operator-model-manager
  ownerReferences:
    - {apiVersion: apps/v1, kind: DaemonSet, name: gpustack-operator-model-manager, uid: daemonset-gpustack-operator-model-manager, controller: true}
spec:
  nodeName: cp-2
  containers:
    - name: main
      image: docker.io/gpustack/gpustack-operator:v0.9.2
      args: [gpustack-operator, model-manager]
  volumes:
    - name: tmp-dir
      emptyDir: {}
  tolerations:
    - {operator: Exists}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: main, ready: true, started: true, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: gpustack-operator-model-manager-tc7xd
  namespace: gpustack-system
  uid: pod-gpustack-operator-model-manager-tc7xd
  labels:
    app.kubernetes.io/part-of: gpustack-operator
    app.kubernetes.io/component: model-manager
    app.kubernetes.io/name: gpustack-operator-model-manager
  ownerReferences:
    - {apiVersion: apps/v1, kind: DaemonSet, name: gpustack-operator-model-manager, uid: daemonset-gpustack-operator-model-manager, controller: true}
spec:
  nodeName: cp-3
  containers:
    - name: main
      image: docker.io/gpustack/gpustack-operator:v0.9.2
      args: [gpustack-operator, model-manager]
  volumes:
    - name: tmp-dir
      emptyDir: {}
  tolerations:
    - {operator: Exists}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
  containerStatuses:
    - {name: main, ready: true, started: true, state: {running: {}}}
---
apiVersion: v1
kind: Service
metadata:
  name: kueue-webhook-service
  namespace: gpustack-system
spec:
  selector:
    app.kubernetes.io/name: kueue
    app.kubernetes.io/instance: gpustack-operator
    control-plane: controller-manager
  ports:
    - {name: https, port: 443, protocol: TCP, targetPort: 9443}
---
apiVersion: v1
kind: Service
metadata:
  name: kueue-visibility-server
  namespace: gpustack-system
spec:
  selector:
    app.kubernetes.io/name: kueue
    app.kubernetes.io/instance: gpustack-operator
    control-plane: controller-manager
  ports:
    - {name: https, port: 443, protocol: TCP, targetPort: 8082}
---
apiVersion: v1
kind: Service
metadata:
  name: gpustack-operator-worker
  namespace: gpustack-system
spec:
  selector:
    app.kubernetes.io/part-of: gpustack-operator
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: gpustack-operator-worker
  ports:
    - {name: https, port: 443, protocol: TCP, targetPort: https}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: kueue-mutating-webhook-configuration
webhooks:
  - name: mpod.kb.io
    clientConfig:
      service: {namespace: gpustack-system, name: kueue-webhook-service, path: /mutate--v1-pod, port: 443}
    failurePolicy: Fail
    timeoutSeconds: 10
    sideEffects: None
    admissionReviewVersions: [v1]
    rules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, gpustack-system]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: kueue-validating-webhook-configuration
webhooks:
  - name: vpod.kb.io
    clientConfig:
      service: {namespace: gpustack-system, name: kueue-webhook-service, path: /validate--v1-pod, port: 443}
    failurePolicy: Fail
    timeoutSeconds: 10
    sideEffects: None
    admissionReviewVersions: [v1]
    rules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, gpustack-system]}
  - name: vworkload.kb.io
    clientConfig:
      service:
        namespace: gpustack-system
        name: kueue-webhook-service
        path: /validate-kueue-x-k8s-io-v1beta2-workload
        port: 443
    failurePolicy: Fail
    timeoutSeconds: 10
    sideEffects: None
    admissionReviewVersions: [v1]
    rules:
      - {apiGroups: ["kueue.x-k8s.io"], apiVersions: [v1beta2], resources: [workloads, workloads/status], operations: [CREATE, UPDATE]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: gpustack-worker-mutation
webhooks:
  - name: mutate.gpustack-worker.core.v1.pod
    clientConfig:
      service: {namespace: gpustack-system, name: gpustack-operator-worker, path: /mutate-core-v1-pod, port: 443}
    failurePolicy: Fail
    timeoutSeconds: 10
    sideEffects: None
    admissionReviewVersions: [v1]
    rules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
    objectSelector:
      matchExpressions:
        - {key: kueue.x-k8s.io/queue-name, operator: Exists}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: gpustack-worker-validation
webhooks:
  - name: validate.gpustack-worker.core.v1.pod
    clientConfig:
      service: {namespace: gpustack-system, name: gpustack-operator-worker, path: /validate-core-v1-pod, port: 443}
    failurePolicy: Fail
    timeoutSeconds: 10
    sideEffects: None
    admissionReviewVersions: [v1]
    rules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
    objectSelector:
      matchExpressions:
        - {key: kueue.x-k8s.io/queue-name, operator: Exists}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1beta2.visibility.kueue.x-k8s.io
spec:
  group: visibility.kueue.x-k8s.io
  version: v1beta2
  groupPriorityMinimum: 100
  versionPriority: 100
  insecureSkipTLSVerify: true
  service: {namespace: gpustack-system, name: kueue-visibility-server, port: 443}
status:
  conditions:
    - {type: Available, status: "True"}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1.worker.gpustack.ai
spec:
  group: worker.gpustack.ai
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 100
  insecureSkipTLSVerify: true
  service: {namespace: gpustack-system, name: gpustack-operator-worker, port: 443}
status:
  conditions:
    - {type: Available, status: "True"}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: worker.gpustack.ai
  namespace: gpustack-system
spec:
  holderIdentity: gpustack-operator-worker-645ff7d7c5-8m4zk_7f0f3a52-9b0e-4c2c-8f0e-1f4c2f6a9a11
  leaseDurationSeconds: 15
  renewTime: "2026-01-01T00:00:00.000000Z"
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: c1f6bfd2.kueue.x-k8s.io
  namespace: gpustack-system
spec:
  holderIdentity: kueue-controller-manager-74f7d7bd55-gq6tc_3f7be2d4-6f0b-45ab-9e0f-5a4f6f0f8c22
  leaseDurationSeconds: 15
  renewTime: "2026-01-01T00:00:00.000000Z"
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: nfd-master.nfd.kubernetes.io
  namespace: gpustack-system
spec:
  holderIdentity: cp-2_9d3c5f51-2a6c-4f52-b1de-0c8d5b7e6f33
  leaseDurationSeconds: 15
  renewTime: "2026-01-01T00:00:00.000000Z"
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: nfs-csi-gpustack-ai
  namespace: gpustack-system
spec: {holderIdentity: cp-1, leaseDurationSeconds: 15, renewTime: "2026-01-01T00:00:00.000000Z"}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: s3-csi-gpustack-ai
  namespace: gpustack-system
spec:
  holderIdentity: csi-s3-controller-65d776b67f-j7c9d
  leaseDurationSeconds: 15
  renewTime: "2026-01-01T00:00:00.000000Z"
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-cp-1
  namespace: kube-system
  uid: pod-etcd-cp-1
  labels: {component: etcd, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: mirror}
  ownerReferences:
    - {apiVersion: v1, kind: Node, name: cp-1, uid: node-cp-1, controller: true}
spec:
  nodeName: cp-1
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  containers:
    - {name: etcd, image: registry.k8s.io/etcd:3.6.6-0}
  tolerations:
    - {operator: Exists, effect: NoExecute}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver-cp-1
  namespace: kube-system
  uid: pod-kube-apiserver-cp-1
  labels: {component: kube-apiserver, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: mirror}
  ownerReferences:
    - {apiVersion: v1, kind: Node, name: cp-1, uid: node-cp-1, controller: true}
spec:
  nodeName: cp-1
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  containers:
    - {name: kube-apiserver, image: registry.k8s.io/kube-apiserver:v1.36.0}
  tolerations:
    - {operator: Exists, effect: NoExecute}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-cp-2
  namespace: kube-system
  uid: pod-etcd-cp-2
  labels: {component: etcd, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: mirror}
  ownerReferences:
    - {apiVersion: v1, kind: Node, name: cp-2, uid: node-cp-2, controller: true}
spec:
  nodeName: cp-2
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  containers:
    - {name: etcd, image: registry.k8s.io/etcd:3.6.6-0}
  tolerations:
    - {operator: Exists, effect: NoExecute}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver-cp-2
  namespace: kube-system
  uid: pod-kube-apiserver-cp-2
  labels: {component: kube-apiserver, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: mirror}
  ownerReferences:
    - {apiVersion: v1, kind: Node, name: cp-2, uid: node-cp-2, controller: true}
spec:
  nodeName: cp-2
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  containers:
    - {name: kube-apiserver, image: registry.k8s.io/kube-apiserver:v1.36.0}
  tolerations:
    - {operator: Exists, effect: NoExecute}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
---
apiVersion: v1
kind: Pod
metadata:
  name: etcd-cp-3
  namespace: kube-system
  uid: pod-etcd-cp-3
  labels: {component: etcd, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: mirror}
  ownerReferences:
    - {apiVersion: v1, kind: Node, name: cp-3, uid: node-cp-3, controller: true}
spec:
  nodeName: cp-3
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  containers:
    - {name: etcd, image: registry.k8s.io/etcd:3.6.6-0}
  tolerations:
    - {operator: Exists, effect: NoExecute}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver-cp-3
  namespace: kube-system
  uid: pod-kube-apiserver-cp-3
  labels: {component: kube-apiserver, tier: control-plane}
  annotations: {kubernetes.io/config.mirror: mirror}
  ownerReferences:
    - {apiVersion: v1, kind: Node, name: cp-3, uid: node-cp-3, controller: true}
spec:
  nodeName: cp-3
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  containers:
    - {name: kube-apiserver, image: registry.k8s.io/kube-apiserver:v1.36.0}
  tolerations:
    - {operator: Exists, effect: NoExecute}
status:
  phase: Running
  conditions:
    - {type: Ready, status: "True"}
