# web has an Evicted pod on n1, api is rolling out, and the dead n4 runs nothing.
nodes: [n1, n2, n3, n4]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n4:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T08:00:00Z'}]}
run:
  shop/web:
    on: [n1, n1, n2]
    object: {spec: {replicas: 2}}
    replicaSet: {spec: {replicas: 2}}
    each: [{status: {phase: Failed, reason: Evicted, conditions: []}}]
  shop/api:
    on: [n2, n2, n3]
    object: {spec: {replicas: 2}}
    each: [{status: {startTime: '2026-03-02T09:59:50Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:50Z'}]}}]
cases:
  an Evicted pod does not hide the replacement of another:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, shows: [on n2 or n3], hides: [<none>]}
  a starting pod takes the place of a lost one:
    {ask: [node-failure, n3], verdict: safe, exit: 0, shows: [its new pod starts], hides: [<none>]}
  the audit notes the dead node:
    {ask: [audit], verdict: safe, exit: 0, findings: [node-not-ready: info], shows: [n4 is NotReady]}
