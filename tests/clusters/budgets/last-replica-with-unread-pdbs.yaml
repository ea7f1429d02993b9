nodes: [n1, n2]
allNodes: {labels: {kubernetes.io/os: linux}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    hashed: true
    spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}}, minDomains: 2}]}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator, app.kubernetes.io/name: gpustack-operator-worker, helm.sh/chart: gpustack-operator-0.9.2}}, spec: {strategy: {type: Recreate}}}
cases:
  the last replica has no PDB:
    ask: [node-failure, n1]
    verdict: at-risk
    exit: 1
    findings: [failure-fewer-replicas: at-risk]
  the PDBs were not read:
    ask: [node-failure, n1]
    without: [PodDisruptionBudget]
    verdict: unknown
    exit: 3
    notAssessed: [has the recommended PDB]
    shows: [the PDBs are the recommended ones]
  the loss is accepted, so unread PDBs change nothing:
    ask: [node-failure, n1, --accept=failure-fewer-replicas]
    without: [PodDisruptionBudget]
    verdict: safe
    exit: 0
  the loss is accepted only for another workload:
    ask: [node-failure, n1, --accept=failure-fewer-replicas=other]
    without: [PodDisruptionBudget]
    verdict: unknown
    exit: 3
    notAssessed: [has the recommended PDB]
