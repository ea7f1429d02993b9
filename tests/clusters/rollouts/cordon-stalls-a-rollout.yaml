nodes: [n1, n2, n3]
nodeFields:
  n3: {object: {spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}}}
run:
  shop/web:
    on: [n1, n2, n3]
    spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]}
    object: {spec: {strategy: {type: Recreate}}}
cases:
  the spread stays as it is:
    ask: [rollout-preflight, -A]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls]
    shows: ['To do: uncordon n3']
    hides: [loosen]
