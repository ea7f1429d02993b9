# api and cart mount one ConfigMap, and a pod of each has waited on n2 for 25 minutes.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  shop/api:
    on: [n1, n2]
    spec: &mounts {volumes: [{name: ca, configMap: {name: ca}}]}
    budget: {maxUnavailable: 1}
    each: &second_waits
      - {}
      - metadata: {creationTimestamp: '2026-03-02T09:35:00Z'}
        status:
          phase: Pending
          startTime: '2026-03-02T09:35:00Z'
          conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:35:00Z'}]
          containerStatuses: [{name: main, state: {waiting: {reason: ContainerCreating}}}]
  shop/cart: {on: [n3, n2], spec: *mounts, each: *second_waits}
cases:
  the waiting pod has the current template:
    {ask: [rollout-preflight, deployment/api, -n, shop], verdict: at-risk, exit: 1, findings: [rollout-stalls], shows: [it has the template of]}
  the node is not to blame:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [replicas-not-ready], hides: [starts no new pod]}
  no plan waits for another pod of that template:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], hides: [kubectl scale]}
