# n2 is Ready, but its network agent crash-loops, and a pod of api has had no sandbox for 25 minutes.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  kube-system/calico-node:
    on: [n1, n2, n3]
    kind: DaemonSet
    spec: {hostNetwork: true, tolerations: [{operator: Exists}]}
    each:
      - {}
      - status:
          conditions: &unready [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:35:00Z'}]
          containerStatuses: [{name: main, restartCount: 9, state: {waiting: {reason: CrashLoopBackOff}}}]
  shop/api:
    on: [n1, n2]
    each:
      - {}
      - metadata: {creationTimestamp: '2026-03-02T09:35:00Z'}
        status: {phase: Pending, conditions: *unready, containerStatuses: [{name: main, state: {waiting: {reason: ContainerCreating}}}]}
  shop/mail: {on: [n3]}
cases:
  the audit names the node and the agent:
    {ask: [audit], verdict: at-risk, exit: 1, findings: [replicas-not-ready], shows: [n2 starts no new pod, cordon n2]}
  a replacement may land there:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-running], shows: [cordon n2]}
  so may the new pod of a rollout:
    {ask: [rollout-preflight, deployment/mail, -n, shop], verdict: at-risk, exit: 1, findings: [rollout-stalls], shows: [cordon n2]}
