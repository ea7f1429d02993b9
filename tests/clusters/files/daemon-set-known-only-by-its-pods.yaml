# The controller ties each pod of a DaemonSet to its node. Its template has no such affinity.
nodes: [n1, n2]
run:
  app/agent:
    kind: DaemonSet
    on: [n1, n2]
    each:
      - spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [n1]}]}]}}}}
      - spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [n2]}]}]}}}}
cases:
  a restart takes it off no node:
    ask: [rollout-preflight, -A]
    without: [DaemonSet]
    verdict: unknown
    exit: 3
    findings: [not-assessed]
    absent: [replicas-lowered]
