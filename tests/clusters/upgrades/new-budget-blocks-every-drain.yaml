# Nothing restarts, but the nodes of these pods can no longer be drained.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run: {dev/web: {on: [n1, n2], requests: {cpu: 200m}, container: {image: 'example.com/web:1', readinessProbe: {tcpSocket: {port: 80}}}, startup: 20}}
cases:
  the answer says that drains hang:
    ask: [rollout-preflight, --with, tests/clusters/with/new-budget-blocks-every-drain.yaml]
    verdict: at-risk
    exit: 1
    findings: [{pdb-never-allows: at-risk}]
    shows: [drain]
