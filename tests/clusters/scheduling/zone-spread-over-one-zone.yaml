nodes: [n1, n2]
nodeFields:
  n1: {labels: {pool: system, topology.kubernetes.io/zone: a}}
  n2: {labels: {topology.kubernetes.io/zone: b}, object: {spec: {taints: [{key: gpu, effect: NoSchedule}]}}}
run:
  app/web:
    on: [n1, n1]
    spec: {nodeSelector: {pool: system}, topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]}
cases:
  the new node goes to another zone:
    ask: [placement]
    verdict: unsafe
    exit: 0
    findings: [failure-stays-down]
    shows: [in a second zone, minDomains]
