# n1 died four minutes ago. `pinned` fits nowhere else, `web` is replaced soon, and `admin` has been replaced.
nodes: [n1, n2, n3, n4, n5]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1: &dead
    labels: {pool: gpu}
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: '2026-03-02T09:56:00Z'}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T09:56:00Z'}]}
  n2: {<<: *dead, labels: {}}
run:
  app/pinned:
    on: [n1]
    mounts: [weights]
    requests: {cpu: '10'}
    spec: &usual {tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}]}
    each: [&lost {status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:56:00Z'}]}}]
  app/web: {on: [n2, n3], spec: *usual, each: [*lost]}
  app/api: {on: [n1, n3], spec: *usual, each: [*lost]}
  app/admin:
    on: [n1, n4, n5]
    object: {spec: {replicas: 2}}
    replicaSet: {spec: {replicas: 2}}
    each: [{<<: *lost, metadata: {deletionTimestamp: '2026-03-02T09:58:00Z'}}]
claims:
  app/weights:
    local: {path: /weights}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: [gpu]}]}]}}
cases:
  its failure is not safe:
    ask: [node-failure, n1]
    verdict: unsafe
    exit: 1
    findings: [node-not-responding: unsafe]
    opens: ['n1 does not respond, and pinned is down']
    shows: [bring n1 back]
  pods that are still to be replaced count as in stuck:
    {ask: [node-failure, n2], verdict: at-risk, exit: 1, findings: [node-not-responding: at-risk], shows: [To release the pods of n2]}
  the node is deleted only if it is off:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [node-not-responding], shows: [make sure that it is off]}
  the claim needs no repair:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [volume-pinned], hides: [repair its PersistentVolumeClaims]}
  a rollout needs the node, although its old pod fills it:
    {ask: [rollout-preflight, deployment/pinned, -n, app], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: [bring n1 back]}
  its drain advises its return first:
    {ask: [n2], verdict: unsafe, outcome: hangs, exit: 1, findings: [node-not-responding], shows: ['To do: bring n2 back']}
  the audit says what is down:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [node-not-ready], shows: ['As a result, pinned is down', has not responded for 4 min], hides: [workload-down]}
  a workload that has been replaced is named last:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [node-not-ready], shows: [affects api and admin]}
