token: ""
broker:
  # Each broker needs a node of its own.
  count: 4
  updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  pdb: {create: false, minAvailable: "", maxUnavailable: ""}
consumer:
  count: 2
  affinity: {}
  # topologySpreadConstraints: []
  pdb: {create: true, minAvailable: 1, maxUnavailable: ""}
workers: []
