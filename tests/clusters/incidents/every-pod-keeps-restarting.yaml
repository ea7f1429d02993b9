nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  app/web:
    on: [n1, n2]
    pod:
      status:
        containerStatuses:
          - name: main
            ready: true
            restartCount: 4
            state: {running: {startedAt: '2026-03-02T09:59:50Z'}}
            lastState: {terminated: {exitCode: 137, reason: OOMKilled, startedAt: '2026-03-02T09:58:00Z', finishedAt: '2026-03-02T09:59:00Z'}}
cases:
  the replacement from an earlier step restarts, too:
    {ask: [drain-plan, n1, n2], verdict: at-risk, exit: 1, document: {/steps/1/verdict: at-risk}}
