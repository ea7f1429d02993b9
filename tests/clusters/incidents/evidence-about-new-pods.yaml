# Each Deployment has a pod that does not serve. Only some say anything about the next pod.
nodes: [n1, n2, n3]
allNodes: {allocatable: {nvidia.com/gpu: '4'}, object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  twins/web: {labels: {case: twins}, on: [n1, n1], budget: {minAvailable: 1}, each: [{status: {startTime: '2026-03-02T07:00:02Z'}}, &stuck {status: {startTime: '2026-03-02T07:00:00Z', conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-02T07:00:00Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T07:00:00Z'}], phase: Pending, containerStatuses: [{name: main, state: {waiting: {reason: ImagePullBackOff}}}]}}]}
  younger/web: {labels: {case: younger}, on: [n1, n2, n3], each: [{}, {status: {startTime: '2026-03-02T09:00:00Z'}}, *stuck]}
  throttled/web: {labels: {case: throttled}, on: [n1, n2, n3], each: [{}, {}, {status: {startTime: '2026-03-02T09:59:40Z', conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-02T09:59:40Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:40Z'}], phase: Pending, containerStatuses: [{name: main, state: {waiting: {reason: ImagePullBackOff}}}]}}]}
  leftover/web:
    labels: {case: leftover}
    on: [n1, n2, n3]
    object: {spec: {replicas: 2}}
    replicaSet: {spec: {replicas: 2}}
    each: [{}, {}, {metadata: {deletionTimestamp: '2026-03-02T07:00:00Z', finalizers: [example.com/backup]}, status: {conditions: []}}]
  recreate/web:
    on: [n3]
    object: {spec: {strategy: {type: Recreate}}}
    pod: {metadata: {deletionTimestamp: '2026-03-02T07:00:00Z'}, status: {conditions: []}}
  scaled-up/web: {on: [n1, n2, n3], each: [{}, {status: {startTime: '2026-03-02T07:00:00Z', conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-02T07:00:00Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T07:00:00Z'}]}}, {status: {startTime: '2026-03-02T09:59:50Z', conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-02T09:59:50Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:50Z'}]}}]}
  loading/chat: {on: [n2, n3], requests: {nvidia.com/gpu: '1'}, each: [{}, {status: {startTime: '2026-03-02T09:35:00Z', conditions: [{type: PodScheduled, status: 'True', lastTransitionTime: '2026-03-02T09:35:00Z'}, {type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:35:00Z'}]}}]}
  stalled/web: {on: [n2, n3], container: {image: 'web:2'}, pod: *stuck}
cases:
  a Ready pod of the same age ends no doubt:
    {ask: [n1, --pod-selector, case=twins], verdict: at-risk, exit: 1, outcome: hangs, findings: [pdb-blocks-drain]}
  a younger Ready pod ends it:
    {ask: [n1, --pod-selector, case=younger], verdict: safe, exit: 0, outcome: finishes}
  an error of 20 seconds is no evidence:
    {ask: [n1, --pod-selector, case=throttled], verdict: safe, exit: 0, outcome: finishes}
  a Terminating pod is no evidence:
    {ask: [n1, --pod-selector, case=leftover], verdict: safe, exit: 0, outcome: finishes}
  Recreate waits for a pod that stays Terminating:
    {ask: [rollout-preflight, deployment/web, -n, recreate], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: [Terminating]}
  a new pod hides no stuck one:
    {ask: [placement, -n, scaled-up], verdict: at-risk, exit: 0, findings: [replicas-not-ready], hides: [wait for its pod]}
  a model gets an hour to load:
    {ask: [rollout-preflight, deployment/chat, -n, loading], verdict: safe, exit: 0, absent: [rollout-stalls]}
  a restart ends no doubt:
    {ask: [rollout-preflight, deployment/web, -n, stalled], verdict: at-risk, exit: 1, findings: [rollout-stalls]}
  another image ends it:
    {ask: [rollout-preflight, --with, 'kubectl set image deployment/web main=web:3 -n stalled'], verdict: safe, exit: 0}
