# `drain --exec` has rebooted gpu1, which has come back without its GPU.
nodes: [gpu1, n2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  gpu1: {allocatable: {nvidia.com/gpu: '0'}}
  n2:
    object:
      metadata:
        annotations:
          gpustack-ha/run-20260302090000-a0e86042: >-
            {"version": 1, "run": "20260302090000-a0e86042", "started": "2026-03-02T09:00:00Z",
            "schedule": {"steps": [{"gpu1": "a"}, {"n2": "b"}]},
            "step": {"nodes": {"gpu1": {"phase": "return"}}, "stoppedAt": "gpu1", "fault": "node gpu1 lacks 1 of 1 nvidia.com/gpu"}}
run:
  app/web: {on: [gpu1, n2], budget: {maxUnavailable: 1}}
cases:
  audit opens with it, and offers no command that gives up:
    ask: [audit]
    verdict: at-risk
    exit: 1
    findings: [changes-left]
    opens: [A maintenance has stopped, gpu1 lacks 1 of 1 nvidia.com/gpu]
    shows: ['To do: repair gpu1. Then run the same `drain` again']
    hides: [--undo]
  verify names it:
    {ask: [verify], verdict: at-risk, exit: 1, findings: [changes-left], opens: [A maintenance has stopped]}
  gpu names the lost device:
    {ask: [gpu], verdict: at-risk, exit: 0, findings: [changes-left], opens: [gpu1 lacks 1 of 1 nvidia.com/gpu]}
  gpu leaves it out for another node:
    {ask: [gpu, n2], verdict: safe, exit: 0}
  the audit of a namespace leaves it out:
    {ask: [audit, -n, app], verdict: safe, exit: 0}
  stuck explains how to resume, and gives up last:
    ask: [stuck]
    verdict: at-risk
    exit: 0
    findings: [changes-left]
    shows: [With `--resume skip` the fault stays, '`--resume redo` drains gpu1', 'instead, which deletes its progress: kubectl gpustack-ha drain gpu1 --undo --yes']
