# n1 holds a member, n2 holds nothing that waits, and the pod of n3 is replaced in a few minutes.
nodes: [n1, n2, n3, n4, n5, n6, n7, n8]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1: &dead {object: {spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: '2026-03-02T07:00:00Z'}]}, status: {conditions: [{type: Ready, status: Unknown}]}}}
  n2: *dead
  n3: {object: {spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: '2026-03-02T09:59:00Z'}]}, status: {conditions: [{type: Ready, status: Unknown}]}}}
run:
  app/db:
    on: [n1]
    kind: StatefulSet
    unready: true
    pod: {metadata: {deletionTimestamp: '2026-03-02T07:05:30Z'}}
  shop/web:
    on: [n3, n4]
    spec: {tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}]}
    each: [&lost {status: {conditions: [{type: Ready, status: 'False'}]}}]
  logs/agent: {on: [n1, n2, n3, n4, n5, n6, n7, n8], kind: DaemonSet, each: [*lost, *lost, *lost]}
cases:
  the steps release the member:
    ask: [node-failure, n1]
    verdict: unsafe
    exit: 1
    findings: [node-not-responding]
    shows: [To release the pods of n1, 'node.kubernetes.io/out-of-service=nodeshutdown']
  a node that holds nothing needs no steps:
    {ask: [node-failure, n2], verdict: safe, exit: 0, absent: [node-not-responding], hides: [kubectl taint, kubectl delete node]}
  stuck counts a node whose pods are still to be replaced:
    {ask: [stuck, n3], verdict: at-risk, exit: 0, findings: [node-not-responding: at-risk], opens: ['No drain hangs, but n3 does not respond']}
  the pods of a DaemonSet on dead nodes are no second fault:
    {ask: [placement, -n, logs], verdict: safe, exit: 0, absent: [replicas-not-ready, workload-down]}
