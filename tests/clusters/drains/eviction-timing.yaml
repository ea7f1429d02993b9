# Timing decides whether a pod is replaced before the next pod of its round is evicted.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n1, n2, n3]
    spec:
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]
cases:
  the first of two replacements may be Pending, and the second one always is:
    ask: [n1]
    verdict: safe
    outcome: finishes
    exit: 0
    findings: [replacement-pending]
    document:
      /evictions/0/replacement/outcome: pending
      /evictions/0/replacement/certainty: possible
      /evictions/1/replacement/outcome: pending
      /evictions/1/replacement/certainty: certain
