# One of two replicas is not Ready. Draining the node of the other one depends on its replacement.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2]
    each: [{status: {conditions: [{type: Ready, status: "False"}]}}]
    deployment: {status: {replicas: 2, readyReplicas: 1}}
cases:
  drain-plan waits for the replacement of the unready pod:
    ask: [drain-plan, n1]
    verdict: safe
    exit: 0
    document: {/steps/0/waits: [kubectl rollout status deployment/web -n app --timeout=30m]}
