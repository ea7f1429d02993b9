nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields: {n1: {object: {spec: {unschedulable: true}}}}
run:
  bare/proxy: {kind: Pod, on: [n2], waiting: CrashLoopBackOff}
  batch/web: {on: [n2, n3]}
  batch/train:
    kind: Pod
    owner: batch/v1/Job
    on: [n1]
    pod: {metadata: {deletionTimestamp: '2026-03-02T09:00:00Z', finalizers: [example.com/hold]}}
  one/web: {on: [n2]}
cases:
  a bare pod crashes:
    ask: [audit, -n, bare]
    verdict: unsafe
    exit: 1
    findings: [workload-down: at-risk]
  the pod of a Job holds a drain:
    ask: [placement, -n, batch]
    verdict: at-risk
    exit: 0
    findings: [stuck-terminating: at-risk]
  an unknown view names the event of its risk:
    ask: [placement, -n, one]
    without: [PodDisruptionBudget, Service, MutatingWebhookConfiguration]
    verdict: unknown
    exit: 3
    findings: [not-assessed]
    shows: [If n2 fails]
