# The runtime has lost the container, so the kubelet reports a last state without times.
nodes: [n1, n2]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  shop/api:
    on: [n1]
    pod:
      status:
        startTime: '2026-02-20T10:00:00Z'
        conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:58:30Z'}]
        containerStatuses:
          - name: main
            restartCount: 4
            state: {waiting: {reason: ContainerCreating}}
            lastState: {terminated: {exitCode: 137, reason: ContainerStatusUnknown}}
cases:
  that is no crash loop:
    {ask: [placement], verdict: at-risk, exit: 0, findings: [replicas-not-ready], hides: [crash-loops]}
