# Whether a pod is replaced before the next one of its round is evicted.
nodes: [n1, n2, n3]
run:
  app/a: {on: [n1], spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: b}}}]}}
  app/b: {on: [n1, n2, n2, n3, n3]}
cases:
  a spread constraint counts another workload's pods until they are evicted:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk], document: {/findings/0/certainty: possible}}
