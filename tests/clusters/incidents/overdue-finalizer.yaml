# Kueue runs, and has held one pod for 12 hours, and another for 3 seconds.
nodes: [n1, g1, g2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  g1: {object: {spec: {unschedulable: true}}}
  g2: {object: {spec: {unschedulable: true}}}
run:
  kueue-system/kueue-controller-manager:
    on: [n1]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
  ml/train:
    kind: Pod
    on: [g1, g2]
    unready: true
    labels: {kueue.x-k8s.io/managed: 'true', kueue.x-k8s.io/queue-name: q}
    pod: {metadata: {finalizers: [kueue.x-k8s.io/managed], deletionGracePeriodSeconds: 0}, status: {phase: Failed}}
    each:
      - {metadata: {deletionTimestamp: '2026-03-01T22:00:00Z'}}
      - {metadata: {deletionTimestamp: '2026-03-02T09:59:57Z'}}
cases:
  a known finalizer is stuck after hours:
    {ask: [stuck, g1], verdict: unsafe, exit: 0, findings: [stuck-terminating], shows: [train-0, and run it again, kueue.x-k8s.io/managed]}
  it is not stuck after seconds:
    {ask: [stuck, g2], verdict: safe, exit: 0}
