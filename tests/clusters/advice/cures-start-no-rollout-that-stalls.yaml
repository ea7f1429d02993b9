# The cordoned node still counts as an empty domain of the spread, so a rollout without its toleration may stall.
nodes: [n1, n2, n3]
run:
  app/controller:
    on: [n1, n3]
    spec:
      tolerations: [{operator: Exists}]
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: controller}}}
cases:
  the plan does not patch the tolerations:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, document: {/risks/0/cause: replacement-returns}, hides: [kubectl patch]}
