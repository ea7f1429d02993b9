# Pods of two workloads have had no sandbox on n2 for 25 minutes. On n4, only one workload waits.
nodes: [n1, n2, n3, n4]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields: {n3: {labels: {pool: b}}, n4: {labels: {pool: b}}}
run:
  shop/api:
    on: [n1, n2]
    each: &second_waits
      - {}
      - metadata: {creationTimestamp: '2026-03-02T09:35:00Z'}
        status:
          phase: Pending
          startTime: '2026-03-02T09:35:00Z'
          conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:35:00Z'}]
          containerStatuses: [{name: main, state: {waiting: {reason: ContainerCreating}}}]
  shop/cart: {on: [n1, n2], each: *second_waits}
  shop/search: {on: [n1, n4], each: *second_waits}
  shop/mail: {on: [n3]}
  shop/feed: {on: [n3], spec: {nodeSelector: {pool: b}}}
cases:
  the audit names the node:
    {ask: [audit], verdict: at-risk, exit: 1, findings: [replicas-not-ready], shows: [n2 starts no new pod, cordon n2], hides: [n4 starts no new pod]}
  a new pod may land there:
    {ask: [rollout-preflight, deployment/mail, -n, shop], verdict: at-risk, exit: 1, findings: [rollout-stalls], shows: [cordon n2]}
  one waiting workload does not condemn its node:
    {ask: [rollout-preflight, deployment/feed, -n, shop], verdict: safe, exit: 0, absent: [rollout-stalls]}
