nodes: [n1, n2, n3]
nodeFields:
  n1: {object: {status: {nodeInfo: {kubeletVersion: v1.35.4}}}}
run:
  shop/q:
    kind: StatefulSet
    on: [n1, n2, n3]
    object: {spec: {podManagementPolicy: Parallel}}
    each: [{}, {}, {status: {conditions: [{type: Ready, status: 'False'}], containerStatuses: [{name: main, ready: false, restartCount: 9, state: {waiting: {reason: CrashLoopBackOff}}}]}}]
cases:
  a broken member is replaced:
    ask: [rollout-preflight, --with, 'kubectl set image sts/q -n shop main=q:2']
    verdict: safe
    exit: 0
    absent: [rollout-stalls]
