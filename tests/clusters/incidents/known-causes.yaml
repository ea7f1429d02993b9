# A quota rejects a pod of web, and a pod of cache waits for a node under pressure.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n2: {labels: {pool: a}, object: {spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}}}
  n1: {labels: {pool: a}}
run:
  shop/web:
    on: [n3]
    object: {spec: {replicas: 2}}
    replicaSet:
      spec: {replicas: 2}
      status:
        conditions:
          - {type: ReplicaFailure, status: 'True', reason: FailedCreate, lastTransitionTime: '2026-03-02T09:55:00Z',
             message: 'pods "web-x" is forbidden: exceeded quota: few'}
  disk/cache:
    on: [n1, n2]
    requests: {cpu: '10'}
    spec: {nodeSelector: {pool: a}}
    budget: {minAvailable: 1}
    each: [{}, {spec: {nodeName: ''}, status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}}]
cases:
  the quota is named:
    {ask: [placement, -n, shop], verdict: at-risk, exit: 0, findings: [replicas-not-ready], opens: [exceeded quota]}
  the pressure is named:
    {ask: [placement, -n, disk], verdict: unsafe, exit: 0, findings: [replicas-not-ready], opens: [n2 has DiskPressure]}
  a drain advises its end first:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [pdb-blocks-drain], shows: ['To do: end the DiskPressure of n2']}
