nodes: [n1, n2]
run:
  edge/ingress:
    kind: DaemonSet
    on: [n1, n2]
    each: [{status: {conditions: [{type: Ready, status: 'False'}]}}, {}]
    service: {ports: [{port: 443}]}
cases:
  the plan names the Service that loses its last endpoint:
    ask: [drain-plan, n2]
    verdict: at-risk
    exit: 1
    findings: [service-unserved: at-risk]
    shows: [ingress has no endpoint]
