nodes: [n1, n2, n3]
nodeFields:
  n1: {object: {spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}}}
  n2: {object: {spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}}}
run:
  shop/web:
    on: [n1, n2, n3]
    spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}]}
    budget: {minAvailable: 2}
    each: [{spec: {nodeName: ''}, status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}}]
cases:
  the drain names the uncordon first:
    ask: [drain-preflight, n2]
    verdict: unsafe
    exit: 1
    findings: [pdb-blocks-drain]
    outcome: hangs
    shows: ['To do: uncordon n1']
  so does stuck:
    ask: [stuck]
    verdict: unsafe
    exit: 0
    findings: [pdb-blocks-drain]
    shows: ['To do: uncordon n1']
