# copied from a separate installation of NFD
# want: values-selector-mismatch 13
node-feature-discovery:
  master:
    replicaCount: 2
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchExpressions:
                - {key: role, operator: In, values: [master]}
                - {key: app.kubernetes.io/instance, operator: In, values: [nfd]}
