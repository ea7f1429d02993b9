# A patch of the pod template would stop all pods first, because the strategy is Recreate.
nodes: [n1, n2, n3]
run: {app/web: {on: [n1, n1], startup: 400, object: {spec: {strategy: {type: Recreate}}}, service: {ports: [{port: 80, targetPort: 8000}]}}}
cases:
  the cure starts no rollout:
    ask: [node-failure, n1]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
    shows: [kubectl delete pod web-1-0]
    hides: [topologySpreadConstraints]
