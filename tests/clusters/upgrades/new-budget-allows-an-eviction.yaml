# A new PDB that allows one eviction holds back no drain.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run: {dev/web: {on: [n1, n2], requests: {cpu: 200m}, container: {image: 'example.com/web:1', readinessProbe: {tcpSocket: {port: 80}}}, startup: 20}}
cases:
  the change is safe:
    ask: [rollout-preflight, --with, tests/clusters/with/guard-new-budget-allows-an-eviction.yaml]
    verdict: safe
    exit: 0
