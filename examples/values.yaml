# GPUStack's operator, as available as 3 nodes can make it.
# The worker and Kueue have a replica for every node: that of a drained one is Pending until its
# uncordon.

worker:
  replicas: 3
  # A drain takes one at a time.
  podDisruptionBudget:
    enabled: true
    minAvailable: 2
  # On different nodes, so that losing one takes one replica.
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: DoNotSchedule

kueue:
  controllerManager:
    replicas: 3
    # A drain takes one at a time.
    podDisruptionBudget:
      enabled: true
      minAvailable: 2
    # The chart adds no selector here, and without one it would count no pod.
    topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kueue
            control-plane: controller-manager
        matchLabelKeys: [pod-template-hash]

node-feature-discovery:
  master:
    replicaCount: 3
    # `enable`, not `enabled`, in this one.
    podDisruptionBudget:
      enable: true
      minAvailable: 2
    # Its chart has no spread. Its own preference for control-plane nodes stays.
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: node-feature-discovery
                  role: master

csi-driver-nfs:
  controller:
    # A second replica. Both bind the same port, so they need a node each, and an upgrade a third
    # one.
    replicas: 2
    strategyType: RollingUpdate
    # Never leave this out with two replicas.
    topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app: csi-nfs-controller

csi-driver-s3:
  controller:
    replicas: 2
    strategyType: RollingUpdate
    # Without the nodeAffinity the chart would drop the rest, too.
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
            - matchExpressions:
                - key: kubernetes.io/os
                  operator: In
                  values: [linux]
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: csi-s3-controller
