# n2 has been back for 30 s, n3 has joined 20 minutes ago, and the runtime of n4 has been down for two hours.
nodes: [n1, n2, n3, n4, n5]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n2: {object: {status: {conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-03-02T09:59:30Z'}]}}}
  n3: {labels: {nvidia.com/gpu.present: 'true'}, object: {metadata: {creationTimestamp: '2026-03-02T09:40:00Z'}}}
  n4: {object: {spec: {taints: [{key: node.kubernetes.io/not-ready, effect: NoSchedule}]}, status: {conditions: [{type: Ready, status: 'False', message: container runtime is down, lastTransitionTime: '2026-03-02T08:00:00Z'}]}}}
run:
  back/web: {on: [n1, n2, n5], each: [{}, {status: {startTime: '2026-03-02T09:15:00Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:15:00Z'}]}}]}
  rejected/web:
    on: [n1, '']
    requests: {cpu: '20'}
    object: &one {spec: {replicas: 1}}
    replicaSet: *one
    each:
      - status: {phase: Failed, reason: UnexpectedAdmissionError, startTime: '2026-02-23T10:00:00Z', conditions: []}
      - {metadata: {creationTimestamp: '2026-03-02T08:00:00Z'}, status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2026-03-02T08:00:00Z'}]}}
  driver/toolkit: {on: [n3], kind: DaemonSet, spec: {nodeSelector: {nvidia.com/gpu.present: 'true'}}, pod: {status: {startTime: '2026-03-02T09:40:00Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:40:00Z'}]}}}
  models/llm: {on: [''], requests: {nvidia.com/gpu: '1'}, pod: {metadata: {creationTimestamp: '2026-03-02T09:38:00Z'}, status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: '2026-03-02T09:38:00Z'}]}}}
  slow/search:
    on: [n1, n5, n1]
    object:
      spec: {replicas: 2, progressDeadlineSeconds: 3600}
      status: {conditions: [{type: Progressing, status: 'True', reason: ReplicaSetUpdated, lastUpdateTime: '2026-03-02T09:45:00Z'}]}
    each: [{}, {}, {status: {startTime: '2026-03-02T09:45:00Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:45:00Z'}]}}]
  held/api: {on: [n4, n1]}
  queue/kueue:
    on: [n5]
    waiting: CrashLoopBackOff
    labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
  team/scorer: {on: [''], spec: {schedulingGates: [{name: kueue.x-k8s.io/admission}]}, pod: {metadata: {creationTimestamp: '2026-03-02T08:00:00Z'}, status: {phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: SchedulingGated, lastTransitionTime: '2026-03-02T08:00:00Z'}]}}}
cases:
  a pod counts from the return of its node: {ask: [audit, -n, back], verdict: safe, exit: 0}
  an old rejection is not the cause: {ask: [audit, -n, rejected], verdict: unsafe, exit: 1, findings: [workload-down], hides: [rejected by]}
  a daemon waits for the driver of a new node: {ask: [audit, -n, driver], verdict: safe, exit: 0}
  and so does a Pending model: {ask: [gpu], verdict: safe, exit: 0, absent: [workload-down]}
  a rollout is within its own deadline: {ask: [audit, -n, slow], verdict: safe, exit: 0}
  a runtime that has been down for hours stays down: {ask: [n4], verdict: unsafe, outcome: hangs, exit: 1, findings: [node-not-responding: unsafe]}
  nobody is left to lift a gate:
    {ask: [audit, deployment/scorer, -n, team], verdict: unsafe, exit: 1, findings: [workload-down], shows: [kueue crash-loops]}
