# The autoscaler has not deleted n1 for hours. The files do not date the removal of n2.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1:
    labels: {pool: a}
    object:
      spec: &removed {taints: [{key: ToBeDeletedByClusterAutoscaler, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
  n2: {labels: {pool: b}, object: {spec: *removed, status: {conditions: [{type: Ready, status: Unknown}]}}}
run:
  logs/a: {on: [n1], kind: DaemonSet, unready: true, spec: {nodeSelector: {pool: a}, tolerations: [{operator: Exists}]}}
  logs/b: {on: [n2], kind: DaemonSet, unready: true, spec: {nodeSelector: {pool: b}, tolerations: [{operator: Exists}]}}
cases:
  a rollout stalls on it: {ask: [rollout-preflight, daemonset/a, -n, logs], verdict: unsafe, exit: 1, findings: [rollout-stalls]}
  without a date, the rollout is unknown:
    {ask: [rollout-preflight, daemonset/b, -n, logs], verdict: unknown, exit: 3, notAssessed: [the removal of n2]}
