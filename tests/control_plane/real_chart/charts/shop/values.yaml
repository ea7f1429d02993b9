token: ""
replicaCount: 2
podDisruptionBudget: {enabled: false, minAvailable: 1}
mailer: {replicaCount: 1}
