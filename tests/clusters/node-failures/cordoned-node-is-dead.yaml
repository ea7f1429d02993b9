# Somebody cordoned n1 after it had died. Each member needs a node of its own.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1:
    object:
      spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T07:00:00Z'}]}
run:
  data/db:
    on: [n1, n2, n3]
    kind: StatefulSet
    budget: {maxUnavailable: 1}
    spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}}
    each: [{metadata: {deletionTimestamp: '2026-03-02T07:05:30Z'}, status: {conditions: [{type: Ready, status: 'False'}]}}]
cases:
  the audit has one block for it:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [node-not-ready]
    shows: ['bring n1 back, and uncordon it']
    hides: ['[pdb-blocks-drain]', '[rollout-stalls]']
