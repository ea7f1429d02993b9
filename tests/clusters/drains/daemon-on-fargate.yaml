# Fargate runs no DaemonSets, so one that tolerates everything always has a Pending pod there.
nodes: [n1, n2, fargate-1]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  fargate-1: {labels: {eks.amazonaws.com/compute-type: fargate}}
run:
  kube-system/disk-plugin:
    on: [n1, n2, '']
    kind: DaemonSet
    spec: {tolerations: [{operator: Exists}]}
    each:
      - {}
      - {}
      - metadata: {creationTimestamp: '2026-03-02T07:00:00Z'}
        spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [fargate-1]}]}]}}}}
        status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
cases:
  its pod is not missed: {ask: [placement, -A], verdict: safe, exit: 0, absent: [replicas-not-ready]}
