# Statuses as a real kubelet reports them, each in its own namespace.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  ready/web:
    on: [n1, n2]
    pod:
      status:
        conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-03-02T09:59:00Z'}]
        containerStatuses:
          - {name: main, ready: true, restartCount: 14, state: {running: {startedAt: '2026-03-02T09:59:00Z'}},
             lastState: {terminated: {exitCode: 255, reason: Error, startedAt: '2026-03-02T09:50:00Z', finishedAt: '2026-03-02T09:57:00Z'}}}
  again/web:
    on: [n1, n2]
    pod:
      status:
        conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:54:00Z'}]
        containerStatuses:
          - {name: main, ready: false, restartCount: 47, state: {running: {startedAt: '2026-03-02T09:59:00Z'}},
             lastState: {terminated: {exitCode: 137, reason: OOMKilled, startedAt: '2026-03-02T09:53:00Z', finishedAt: '2026-03-02T09:54:00Z'}}}
  waits/web:
    on: [n1, n2]
    pod:
      status:
        conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:00Z'}]
        containerStatuses:
          - {name: main, ready: false, restartCount: 47, state: {waiting: {reason: CrashLoopBackOff}},
             lastState: {terminated: {exitCode: 137, reason: OOMKilled, startedAt: '2026-03-02T09:58:00Z', finishedAt: '2026-03-02T09:59:00Z'}}}
  over/web:
    on: [n1, n2]
    pod:
      status:
        conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-02-23T08:00:00Z'}]
        containerStatuses:
          - {name: main, ready: true, restartCount: 212, state: {running: {startedAt: '2026-02-23T08:00:00Z'}},
             lastState: {terminated: {exitCode: 1, reason: Error, startedAt: '2026-02-23T08:00:00Z', finishedAt: '2026-02-23T08:00:00Z'}}}
  reboot/web:
    on: [n1, n2]
    pod:
      status:
        conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:00Z'}]
        containerStatuses:
          - {name: main, ready: false, restartCount: 3, state: {terminated: {exitCode: 255, reason: Unknown, startedAt: '2026-01-26T08:00:00Z', finishedAt: '2026-03-02T09:59:00Z'}}}
  loads/web:
    on: [n1, n2]
    container: {startupProbe: {periodSeconds: 60, failureThreshold: 15}}
    pod:
      status:
        conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:20:00Z'}]
        containerStatuses:
          - {name: main, ready: false, restartCount: 0, started: false, state: {running: {startedAt: '2026-03-02T09:56:00Z'}}}
  hangs/web:
    on: [n1, n2]
    container: {startupProbe: {periodSeconds: 60, failureThreshold: 60}}
    pod:
      status:
        conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:10:00Z'}]
        containerStatuses:
          - {name: main, ready: false, restartCount: 0, started: true, state: {running: {startedAt: '2026-02-20T08:00:00Z'}}}
  task/build:
    on: [n3]
    kind: Pod
    owner: tekton.dev/v1/TaskRun
    spec: {restartPolicy: Never, containers: [{name: clone}, {name: main}]}
    pod:
      status:
        conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:10:00Z'}]
        containerStatuses:
          - {name: clone, ready: false, restartCount: 0, state: {terminated: {exitCode: 0, reason: Completed, startedAt: '2026-03-02T09:09:00Z', finishedAt: '2026-03-02T09:10:00Z'}}}
          - {name: main, ready: true, restartCount: 0, state: {running: {startedAt: '2026-03-02T09:09:00Z'}}}
  rejected/llm:
    on: [n3]
    pod: {status: {phase: Failed, conditions: [], reason: UnexpectedAdmissionError, message: 'Pod was rejected: no healthy devices'}}
cases:
  a loop is found while its pods are Ready:
    {ask: [placement, -n, ready], verdict: at-risk, exit: 0, findings: [pod-restarts: at-risk], opens: [14 times, exit code 255], saved: true}
  a leader that keeps restarting is at risk:
    {ask: [leases, -n, ready], verdict: at-risk, exit: 0, findings: [pod-restarts]}
  a drain that leaves only such a pod may cause an outage:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [pod-restarts], shows: [its remaining pods keep restarting]}
  a start after many crashes is no first start:
    {ask: [audit, -n, again], verdict: at-risk, exit: 1, findings: [workload-down], opens: [OOMKilled], hides: [wait for its pod], saved: true}
  an OOM kill is named:
    {ask: [placement, -n, waits], verdict: unsafe, exit: 0, findings: [workload-down], shows: [raise the memory limit]}
  a loop that ended a week ago is over:
    {ask: [placement, -n, over], verdict: safe, exit: 0, absent: [pod-restarts], saved: true}
  its leader is not at risk either:
    {ask: [leases, -n, over], verdict: safe, exit: 0}
  a fourth reboot is no loop:
    {ask: [placement, -n, reboot], verdict: at-risk, exit: 0, findings: [replicas-not-ready], absent: [workload-down], hides: [crash-loops], saved: true}
  a startup probe counts from the start of its container:
    {ask: [placement, -n, loads], verdict: at-risk, exit: 0, findings: [replicas-not-ready], absent: [workload-down], saved: true}
  a startup probe that has passed excuses nothing:
    {ask: [audit, -n, hangs], verdict: at-risk, exit: 1, findings: [workload-down], saved: true}
  a task with a finished step works:
    {ask: [placement, -n, task], verdict: safe, exit: 0, absent: [workload-down]}
  the kubelet rejects every pod:
    {ask: [audit, -n, rejected], verdict: at-risk, exit: 1, findings: [workload-down], opens: [rejected by the kubelet of n3], saved: true}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: web, namespace: ready},
  spec: {holderIdentity: web-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: web, namespace: over},
  spec: {holderIdentity: web-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
