# A DaemonSet selects its nodes by a label, and its controller has pinned each pod to its node.
nodes: [n1, n2]
nodeFields: {n1: &linux {labels: {os: linux}}, n2: *linux}
run:
  app/agent:
    on: [n1, n2]
    kind: DaemonSet
    spec: {nodeSelector: {os: linux}}
    each:
      - {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [n1]}]}]}}}}}
      - {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [n2]}]}]}}}}}
cases:
  a restart keeps the nodes that were not read:
    {ask: [rollout-preflight, -A], without: [Node], verdict: unknown, exit: 3, findings: [not-assessed], absent: [replicas-lowered, single-replica]}
  so does the audit:
    {ask: [audit], without: [Node], verdict: unknown, exit: 3, findings: [not-assessed], absent: [replicas-lowered, single-replica]}
  the pin of a pod is not part of the template:
    {ask: [audit], without: [DaemonSet], verdict: unknown, exit: 3, findings: [not-assessed], absent: [replicas-lowered, single-replica]}
