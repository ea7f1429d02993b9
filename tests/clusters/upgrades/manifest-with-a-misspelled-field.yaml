# Depending on who applies it, the API server rejects an unknown field or drops it.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run: {dev/web: {on: [n1, n2], requests: {cpu: 200m}, container: {image: 'example.com/web:1', readinessProbe: {tcpSocket: {port: 80}}}, startup: 20}}
cases:
  the answer names the field:
    ask: [rollout-preflight, --with, tests/clusters/with/manifest-with-a-misspelt-field.yaml]
    verdict: at-risk
    exit: 1
    findings: [{change-not-simulated: at-risk}]
    shows: [readynessProbe]
