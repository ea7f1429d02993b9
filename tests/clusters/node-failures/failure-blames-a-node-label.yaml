# n2 and n3 have room, and lack only the label that the pod selects.
nodes: [n1, n2, n3]
nodeFields: {n1: {labels: {example.com/core: 'true'}}}
run:
  site/gateway: {on: [n1], spec: {nodeSelector: {example.com/core: 'true'}}, service: {type: LoadBalancer, ports: [{port: 8000, targetPort: 8000}]}}
cases:
  the cure labels another node:
    ask: [node-failure, n1]
    verdict: unsafe
    exit: 1
    findings: [{failure-stays-down: unsafe}]
    shows: [kubectl label node n2 example.com/core=true]
