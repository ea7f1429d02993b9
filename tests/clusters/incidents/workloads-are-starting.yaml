# The loss of a starting pod is graded like that of a Ready one, but it keeps no workload up.
nodes: [n1, n2, n3, n4, n5, n6, n7]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields: {n4: {allocatable: {nvidia.com/gpu: '1'}}}
run:
  store/db:
    on: [n1]
    kind: StatefulSet
    object: {metadata: {creationTimestamp: '2026-03-02T07:00:00Z'}, status: {replicas: 1}}
    pod: &starting {status: {startTime: '2026-03-02T09:59:00Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:00Z'}]}}
  stuck/web:
    on: [n2]
    pod: {status: {startTime: '2026-03-02T08:00:00Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T08:00:00Z'}]}}
  models/llm:
    on: [n4]
    requests: {nvidia.com/gpu: '1'}
    pod: {status: {startTime: '2026-03-02T09:40:00Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:40:00Z'}]}}
  shop/cart: {on: [n5, n3], each: [{}, *starting]}
  shop/api: {on: [n6, n3, n2, n2], each: [{}, *starting]}
  jobs/worker:
    on: [n7]
    object: {spec: {strategy: {type: Recreate}}}
    replicaSet: {spec: {replicas: 0}}
    pod: {metadata: {deletionTimestamp: '2026-03-02T10:00:15Z'}}
  vote/etcd: {on: [n7, n3, n4], kind: StatefulSet, each: [{}, *starting]}
cases:
  a workload between its old and its new pod needs its node:
    {ask: [node-failure, n7], verdict: at-risk, exit: 1, findings: [failure-stays-down, quorum-lost], shows: [wait until worker is Ready again], hides: [spread the pods]}
  a member that is starting dies with its node:
    {ask: [node-failure, n1], verdict: unsafe, exit: 1, findings: [failure-stays-down], shows: [1 starting -> 0], document: {/stillStarting: [store/db]}}
  its drain is an outage: {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], absent: [replica-never-ready]}
  a plan counts it: {ask: [drain-plan, n1], verdict: at-risk, exit: 1, document: {/stillStarting: [store/db]}}
  an audit counts it: {ask: [audit, -n, store], verdict: unsafe, exit: 1, findings: [failure-stays-down], absent: [workload-down]}
  a model that is loading has no other node: {ask: [n4], verdict: unsafe, outcome: finishes, exit: 1, findings: [gpu-capacity-short]}
  a model that has been loading for 20 minutes is not down:
    {ask: [audit, -n, models], verdict: unsafe, exit: 1, findings: [failure-stays-down], absent: [workload-down], shows: [has been starting for 20 min]}
  a starting pod prevents no outage, but a wait does:
    {ask: [n5], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], shows: [wait until cart-1-1 is Ready, 1 and 1 starting -> 0]}
  two Ready pods stay beside a starting one: {ask: [n6], verdict: safe, outcome: finishes, exit: 0}
  a stuck pod is not starting: {ask: [node-failure, n2], verdict: safe, exit: 0}
