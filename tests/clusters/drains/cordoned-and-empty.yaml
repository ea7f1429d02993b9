# Empty nodes that were cordoned two days ago, or five minutes ago.
nodes: [n1, n2, n3, n4]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1: {object: {metadata: {managedFields: [{manager: kured, time: '2026-02-28T10:00:00Z', fieldsV1: {'f:spec': {'f:unschedulable': {}}}}]}, spec: {unschedulable: true}}}
  n2: {object: {metadata: {managedFields: [{manager: kured, time: '2026-03-02T09:55:00Z', fieldsV1: {'f:spec': {'f:unschedulable': {}}}}]}, spec: {unschedulable: true}}}
  n3: {object: {metadata: {managedFields: [{manager: kubectl, time: '2026-03-02T09:55:00Z', fieldsV1: {'f:spec': {'f:unschedulable': {}}}}]}, spec: {unschedulable: true}}}
run:
  app/web: {on: [n4]}
cases:
  a controller has left its node for days:
    ask: [stuck, n1]
    verdict: at-risk
    exit: 0
    findings: [node-forgotten]
    shows: [2 days ago, read the log of kured]
    hides: [in progress, kubectl uncordon]
  a controller is at work:
    {ask: [stuck, n2], verdict: safe, exit: 0, absent: [node-forgotten]}
  the heartbeats date a new cordon:
    {ask: [stuck, n3], verdict: safe, exit: 0, absent: [node-forgotten]}
