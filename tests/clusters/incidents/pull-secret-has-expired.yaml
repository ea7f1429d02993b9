# The registry refuses images that still run, on two nodes. web uses it too, and cache uses another.
nodes: [n1, n2, n3, n4, n5]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  shop/api:
    on: [n2, n3]
    container: &private {image: 'registry.example.com/app:1'}
    each: &second_waits
      - {}
      - metadata: {creationTimestamp: '2026-03-02T09:35:00Z'}
        status:
          phase: Pending
          startTime: '2026-03-02T09:35:00Z'
          conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:35:00Z'}]
          containerStatuses: [{name: main, state: {waiting: {reason: ImagePullBackOff, message: 'failed to fetch oauth token: 401 Unauthorized'}}}]
  shop/cart: {on: [n3, n2], container: *private, each: *second_waits}
  shop/web: {on: [n1, n2], container: *private}
  shop/mail: {on: [n5], container: *private}
  shop/cache: {on: [n4, n2]}
  other/web: {on: [n4, n2], container: *private}
cases:
  the audit names the registry:
    {ask: [audit, -n, shop], verdict: at-risk, exit: 1, findings: [replicas-not-ready], shows: &step [renew the credentials for registry.example.com]}
  a replacement may not get its image:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [replica-never-ready], shows: *step}
  nor after a failure:
    {ask: [node-failure, n5], verdict: at-risk, exit: 1, findings: [failure-stays-down], shows: *step}
  a rollout may stall:
    {ask: [rollout-preflight, deployment/web, -n, shop], verdict: at-risk, exit: 1, findings: [rollout-stalls], shows: *step}
  another registry or namespace is not affected:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0, absent: [replica-never-ready]}
