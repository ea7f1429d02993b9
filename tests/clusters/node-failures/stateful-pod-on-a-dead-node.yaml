nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n3:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown}]}
run:
  db/postgres: {on: [n3], kind: StatefulSet}
cases:
  a pod that is not replaced is unsafe:
    ask: [placement, -n, db]
    verdict: unsafe
    exit: 0
    findings: [node-not-ready: unsafe]
    opens: [postgres stays down]
