# Zone c has no GPU, so it keeps 0 pods and limits the other zones to one pod each.
nodes: [c1, g1, g2]
nodeFields:
  c1: {labels: {topology.kubernetes.io/zone: c}}
  g1: {labels: {topology.kubernetes.io/zone: a}, allocatable: {nvidia.com/gpu: '8'}}
  g2: {labels: {topology.kubernetes.io/zone: b}, allocatable: {nvidia.com/gpu: '8'}}
run:
  zones/llm: &llm
    on: [g1, g2]
    requests: {nvidia.com/gpu: '1'}
    spec:
      topologySpreadConstraints:
        - &spread {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: llm}}}
  hosts/llm:
    <<: *llm
    spec: {topologySpreadConstraints: [{<<: *spread, topologyKey: kubernetes.io/hostname, nodeTaintsPolicy: Honor}]}
cases:
  a failure names the zone, and not the dead node:
    ask: [node-failure, g1]
    verdict: at-risk
    exit: 1
    findings: [failure-fewer-replicas: at-risk]
    columns: 200
    document:
      /workloads/1/why: its spread constraint also counts zone c, where no node has enough nvidia.com/gpu
      /findings/1/remedy/text: add a node that can run llm in zone c, or use ScheduleAnyway in its spread
    hides: [nodeTaintsPolicy, dead nodes]
  a drain names the node:
    ask: [g1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [gpu-capacity-short: at-risk]
    columns: 200
    shows: ['also counts c1, which does not have enough nvidia.com/gpu', or use ScheduleAnyway in its spread]
