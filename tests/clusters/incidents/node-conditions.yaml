# Ready nodes with other conditions. Only the missing network of n2 is a fault that counts.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1:
    object:
      status:
        conditions:
          - &ready {type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}
          - {type: EtcdIsVoter, status: 'True'}
  n2: {object: {status: {conditions: [*ready, {type: NetworkUnavailable, status: 'True', lastTransitionTime: '2026-03-02T07:00:00Z'}]}}}
  n3:
    object:
      status:
        conditions:
          - *ready
          - {type: ReadonlyFilesystem, status: 'True', lastTransitionTime: '2026-02-25T07:00:00Z'}
          - {type: NetworkUnavailable, status: 'True', lastTransitionTime: '2026-03-02T09:59:30Z'}
run:
  shop/web: {on: [n1, n2]}
  app/api: {on: [n1, n3]}
cases:
  the only survivor has no network:
    ask: [n1, --pod-selector, app=web]
    verdict: at-risk
    exit: 1
    outcome: finishes
    findings: [node-unhealthy: at-risk]
    shows: [n2 reports NetworkUnavailable]
  a node failure has the same doubt:
    {ask: [node-failure, n1], verdict: at-risk, exit: 1, findings: [node-unhealthy: at-risk]}
  a view opens with that node:
    {ask: [placement, -n, shop], verdict: at-risk, exit: 0, findings: [node-unhealthy: at-risk], opens: [n2 reports NetworkUnavailable]}
  a survivor counts despite an old read-only volume and a new route:
    {ask: [n1, --pod-selector, app=api], verdict: safe, exit: 0, outcome: finishes, absent: [node-unhealthy]}
  those conditions are only notes:
    {ask: [placement, -n, app], verdict: safe, exit: 0, findings: [node-unhealthy: info]}
