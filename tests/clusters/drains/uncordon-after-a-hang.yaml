# The drain hangs on n1, so a pod of storage stays on n2, the emptier node. It holds a port that the scheduler cannot see.
nodes: [n1, n2]
run:
  app/main: {on: [n1], requests: {cpu: "2"}, budget: {minAvailable: 1}}
  app/storage:
    on: [n1, n2]
    container: {livenessProbe: {httpGet: {host: localhost, port: 29652}}}
    spec: {hostNetwork: true}
cases:
  after the uncordon, the scheduler spreads a replacement away from a pod that was not evicted:
    {ask: [n1, n2], verdict: unsafe, outcome: hangs, exit: 1, document: {/losses/0/afterUncordon: {least: 2, most: 2}}}
