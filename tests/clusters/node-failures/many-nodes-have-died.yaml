nodes: [n1, n2, n3, n4, n5, n6, n7, n8]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1: &dead {object: {spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: '2026-03-02T07:00:00Z'}]}, status: {conditions: [{type: Ready, status: Unknown}]}}}
  n2: *dead
  n3: *dead
run:
  app/db: &held {on: [n1], kind: StatefulSet, unready: true, pod: {metadata: {deletionTimestamp: '2026-03-02T07:05:30Z'}}}
  app/queue: {<<: *held, on: [n2]}
  app/search: {<<: *held, on: [n3]}
cases:
  the audit names the other nodes, and not their workloads:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [node-not-ready], shows: ['n2 and n3 are NotReady, too']}
  stuck prints one set of steps:
    ask: [stuck]
    verdict: unsafe
    exit: 0
    findings: [node-not-responding]
    shows: [To release the pods of n1, these steps for 2 more nodes]
    hides: [To release the pods of n2]
  a safe drain names them:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, shows: ['are NotReady']}
