nodes: [n1, n2]
nodeFields: {n1: {labels: {logs: 'on'}}}
run:
  edge/ingress:
    kind: DaemonSet
    on: [n1, n2]
    service: {ports: [{port: 443}]}
  edge/log-agent:
    kind: DaemonSet
    on: [n1]
    spec: {nodeSelector: {logs: 'on'}}
    service: {ports: [{port: 24224}], internalTrafficPolicy: Local}
cases:
  the nodes take turns, and an agent serves only its own node:
    ask: [drain-plan, n1, n2]
    verdict: safe
    exit: 0
    absent: [service-unserved]
    hides: [no Ready pod]
