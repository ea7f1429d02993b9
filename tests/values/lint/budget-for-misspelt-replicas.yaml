# the PDB suits the replicas that the chart does not read
# want: values-wrong-key 4
worker:
  replicaCount: 3
  podDisruptionBudget: {enabled: true, minAvailable: 2}
