# Values that spread the NFS controller only while no node is cordoned, and Kueue not at all.
worker: {replicas: 2, podDisruptionBudget: {enabled: true, minAvailable: 1}}
kueue: {controllerManager: {replicas: 2, podDisruptionBudget: {enabled: true, minAvailable: 1}}}
node-feature-discovery: {master: {replicaCount: 3, podDisruptionBudget: {enable: true, minAvailable: 2}}}
csi-driver-s3: {controller: {replicas: 2, strategyType: RollingUpdate}}
csi-driver-nfs:
  controller:
    replicas: 2
    strategyType: RollingUpdate
    topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule,
         nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: csi-nfs-controller}}}
