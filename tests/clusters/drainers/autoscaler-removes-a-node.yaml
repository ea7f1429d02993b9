# The autoscaler has stopped the machine of n1 a minute ago, and is about to delete its Node.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1:
    object:
      spec: {taints: [{key: ToBeDeletedByClusterAutoscaler, value: '1772445420', effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T09:59:00Z'}]}
run:
  logs/agent:
    on: [n1, n2, n3]
    kind: DaemonSet
    spec: {tolerations: [{operator: Exists}]}
    each: [{status: {conditions: [{type: Ready, status: 'False'}]}}]
cases:
  a rollout does not stall on it: {ask: [rollout-preflight, daemonset/agent, -n, logs], verdict: safe, exit: 0, absent: [rollout-stalls]}
  a plan skips it: {ask: [drain-plan], verdict: safe, exit: 0, shows: ['n1 is being removed: skip it'], hides: [find out why]}
  the audit raises no alarm: {ask: [audit], verdict: safe, exit: 0}
