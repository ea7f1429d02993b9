nodes: [n1, n2, n3]
run:
  shop/web:
    on: [n2, n2, n2]
    spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]}
cases:
  the shared node is the cause:
    ask: [placement]
    verdict: at-risk
    exit: 0
    findings: [replicas-share-node]
    document: {/risks/0/cause: replicas-share-node}
    hides: [nodeTaintsPolicy]
