# An added port cuts nobody off.
nodes: [n1, n2, n3, n4]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  shop/web:
    on: [n1, n2]
    requests: {cpu: 200m}
    container: {image: 'example.com/web:1', readinessProbe: {tcpSocket: {port: 80}}}
    startup: 20
    service: {ports: [{name: http, port: 80}]}
cases:
  the change is safe:
    ask: [rollout-preflight, --with, tests/clusters/with/guard-service-gets-another-port.yaml]
    verdict: safe
    exit: 0
