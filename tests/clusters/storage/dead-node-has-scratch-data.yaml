# The pod of `cache` has been Terminating since n1 died. Skipping it does not save its data.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n1:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '2026-03-02T09:40:00Z'}]}
run:
  app/cache:
    on: [n1, n2]
    container: {image: 'redis:7', volumeMounts: [{name: data, mountPath: /data}]}
    spec: {volumes: [{name: data, emptyDir: {}}]}
    object: {spec: {replicas: 1}}
    replicaSet: {spec: {replicas: 1}}
    each: [{metadata: {deletionTimestamp: '2026-03-02T09:45:30Z'}, status: {conditions: [{type: Ready, status: 'False'}]}}]
cases:
  the to-do for the data is a backup:
    {ask: [n1], verdict: unsafe, outcome: hangs, exit: 1, findings: [local-data], shows: [back up /data]}
