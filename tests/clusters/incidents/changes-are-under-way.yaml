# n4 is joining for a pod of web, and already runs kube-proxy. A member of ingester is in its long grace period.
nodes: [n1, n2, n3, n4]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n4:
    object:
      metadata: {creationTimestamp: '2026-03-02T09:59:40Z'}
      spec: {taints: [{key: node.kubernetes.io/not-ready, effect: NoSchedule}]}
      status: {conditions: [{type: Ready, status: 'False', message: cni plugin not initialized}]}
run:
  shop/web:
    on: [n1, n2, n3, '']
    requests: {cpu: '10'}
    budget: {maxUnavailable: 1}
    each:
      - {}
      - {}
      - {}
      - metadata: {creationTimestamp: '2026-03-02T09:59:00Z'}
        status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2026-03-02T09:59:00Z'}]}
  kube-system/kube-proxy:
    on: [n1, n2, n3, n4]
    kind: DaemonSet
    spec: {hostNetwork: true, tolerations: [{operator: Exists}]}
  kube-system/cni:
    on: [n1, n2, n3, n4]
    kind: DaemonSet
    spec: {hostNetwork: true, tolerations: [{operator: Exists}]}
    each:
      - {}
      - {}
      - {}
      - &starting
        metadata: {creationTimestamp: '2026-03-02T09:59:41Z'}
        status: {phase: Pending, conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:41Z'}], containerStatuses: [{name: main, ready: false, state: {waiting: {reason: ContainerCreating}}}]}
  shop/agent:
    on: [n1, n2, n3, n4]
    kind: DaemonSet
    spec: {tolerations: [{operator: Exists}]}
    each: [{}, {}, {}, *starting]
  logs/ingester:
    on: [n1, n2, n3]
    kind: StatefulSet
    budget: {maxUnavailable: 1}
    each: [{}, {metadata: {deletionTimestamp: '2026-03-02T10:18:00Z'}}]
cases:
  a joining node is not broken:
    {ask: [placement, -n, shop], verdict: at-risk, exit: 0, findings: [replicas-not-ready], shows: [wait until n4 is Ready], hides: [repair]}
  a rollout may only wait for it:
    {ask: [rollout-preflight, deployment/web, -n, shop], verdict: at-risk, exit: 1, findings: [rollout-stalls: at-risk]}
  a drain may only wait for the next member:
    ask: [n1, --pod-selector, app=ingester]
    verdict: at-risk
    exit: 1
    outcome: finishes
    findings: [pdb-delays-drain: at-risk]
    absent: [quorum-lost]
    shows: [wait until ingester-1 is Ready]
  the audit only waits:
    ask: [audit]
    verdict: at-risk
    exit: 1
    findings: [pdb-blocks-drain]
    shows: [wait until n4 is Ready]
    hides: [repair what, bring n4 back, kube-proxy]
  a drain waits for the node:
    ask: [n1, --pod-selector, app=web]
    verdict: at-risk
    exit: 1
    outcome: hangs
    findings: [pdb-blocks-drain]
    shows: [wait until n4 is Ready]
  a member in its grace period is awaited:
    {ask: [placement, -n, logs], verdict: at-risk, exit: 0, findings: [replicas-not-ready], shows: [wait until ingester-1 has stopped, n4 is still joining]}
  pods that are spread are not told to spread:
    ask: [node-failure, n1]
    verdict: at-risk
    exit: 1
    findings: [quorum-lost]
    shows: [not all of its pods have started, wait until the starting pods of ingester are Ready]
    hides: [spread the pods]
