# the constraint was made a preference, and kept its minDomains
# want: values-refused 7
worker:
  replicas: 3
  podDisruptionBudget: {enabled: true, minAvailable: 2}
  topologySpreadConstraints:
    - {maxSkew: 1, minDomains: 3, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}
