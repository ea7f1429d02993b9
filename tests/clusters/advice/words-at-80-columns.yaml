nodes: [gpu1, n1, n2]
nodeFields:
  n1: {object: {spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}}}
run:
  shop/checkout-payment-controller-1:
    on: [gpu1, n1, n2]
    spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: checkout-payment-controller-1}}}]}
    budget: {minAvailable: 2}
    each: [{}, {spec: {nodeName: ''}, status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}}]
  shop/reports: {on: [gpu1], kind: StatefulSet, startup: 5, spec: {nodeSelector: {kubernetes.io/hostname: gpu1}}}
  shop/search: {on: [gpu1], kind: StatefulSet, startup: 40}
cases:
  the table shows what blocks the drain, and the cordon is named once:
    ask: [gpu1]
    columns: 80
    verdict: unsafe
    outcome: hangs
    exit: 1
    findings: [pdb-blocks-drain, another-node-cordoned]
    shows: [blocks the drain, and cannot remove 1 more]
    hides: [scheduled there. WORKLOAD]
  placement keeps its last column:
    ask: [placement]
    columns: 80
    verdict: unsafe
    exit: 0
    findings: [pdb-holds-pods]
    shows: [IF ONE NODE FAILS]
    hides: [if one node fails, -(pending)]
  drain-plan lists the outages of a step once:
    ask: [drain-plan]
    columns: 80
    verdict: unsafe
    exit: 1
    findings: [single-replica]
    shows: ['2 workloads down: reports']
    hides: [all outages]
