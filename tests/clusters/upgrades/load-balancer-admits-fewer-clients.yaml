# Without source ranges, a load balancer admits every client.
nodes: [n1, n2, n3, n4]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  shop/web:
    on: [n1, n2]
    requests: {cpu: 200m}
    container: {image: 'example.com/web:1', readinessProbe: {tcpSocket: {port: 80}}}
    startup: 20
    service: {ports: [{port: 80}], type: LoadBalancer}
cases:
  the other clients are cut off:
    ask: [rollout-preflight, --with, tests/clusters/with/load-balancer-admits-fewer-clients.yaml]
    verdict: at-risk
    exit: 1
    findings: [{clients-cut-off: at-risk}]
