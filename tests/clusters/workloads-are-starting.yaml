# A starting pod raises no alarm, so a safe answer says that it does not count the loss of that pod.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  store/db:
    on: [n1]
    kind: StatefulSet
    object: {metadata: {creationTimestamp: '2026-03-02T07:00:00Z'}, status: {replicas: 1}}
    pod: {status: {startTime: '2026-03-02T09:59:00Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:00Z'}]}}
  stuck/web:
    on: [n2]
    pod: {status: {startTime: '2026-03-02T08:00:00Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T08:00:00Z'}]}}
cases:
  a failure names it:
    {ask: [node-failure, n1], verdict: safe, exit: 0, shows: [store/db is still starting], document: {/stillStarting: [store/db]}}
  a drain names it: {ask: [n1], verdict: safe, outcome: finishes, exit: 0, shows: [store/db is still starting]}
  the failure of each node names it: {ask: [node-failure, --each], verdict: safe, exit: 0, shows: [store/db is still starting]}
  the drain of each node names it: {ask: [--each], verdict: safe, exit: 0, shows: [store/db is still starting]}
  the run of a drainer names it: {ask: [n1, --by, kured], verdict: safe, outcome: finishes, exit: 0, shows: [store/db is still starting]}
  a plan names it: {ask: [drain-plan, n1], verdict: safe, exit: 0, shows: [store/db is still starting]}
  an audit names it: {ask: [audit, -n, store], verdict: safe, exit: 0, shows: [store/db is still starting]}
  another node is not concerned: {ask: [node-failure, n3], verdict: safe, exit: 0, hides: [still starting]}
  a stuck pod is not starting: {ask: [node-failure, n2], verdict: safe, exit: 0, hides: [still starting]}
  the note about its replacement advises waiting:
    ask: [n1]
    verdict: safe
    outcome: finishes
    exit: 0
    document:
      /findings/0/message: db is still starting, so it is not known yet whether its replacement becomes Ready
      /findings/0/remedy/text: wait until it is Ready
