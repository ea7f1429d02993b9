# The recommended values of GPUStack's operator for 3 nodes.
# The worker has a replica on every node. After a drain, one is Pending until the uncordon.

worker:
  replicas: 3
  podDisruptionBudget:
    enabled: true
    minAvailable: 2
  topologySpreadConstraints:
    - maxSkew: 1
      minDomains: 3
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule

kueue:
  controllerManager:
    replicas: 3
    podDisruptionBudget:
      enabled: true
      minAvailable: 2
    # The chart adds no labelSelector here. Without one, the spread counts no pod.
    topologySpreadConstraints:
      - maxSkew: 1
        minDomains: 3
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kueue
            control-plane: controller-manager
        matchLabelKeys: [pod-template-hash]

node-feature-discovery:
  master:
    replicaCount: 2
    # NFD spells this key `enable`, not `enabled`.
    podDisruptionBudget:
      enable: true
      minAvailable: 1
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: node-feature-discovery
                role: master
            matchLabelKeys: [pod-template-hash]

csi-driver-nfs:
  controller:
    replicas: 2
    strategyType: RollingUpdate
    # The replicas bind the same host port, so they must never share a node.
    topologySpreadConstraints:
      - maxSkew: 1
        minDomains: 2
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app: csi-nfs-controller

csi-driver-s3:
  controller:
    replicas: 2
    strategyType: RollingUpdate
    # The chart drops an affinity that has no nodeAffinity.
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
            - matchExpressions:
                - key: kubernetes.io/os
                  operator: In
                  values: [linux]
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app: csi-s3-controller
            matchLabelKeys: [pod-template-hash]
