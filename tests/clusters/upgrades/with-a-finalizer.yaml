# A pod that its controller deletes stays on the node until its finalizer is removed.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1]
    each:
      - {metadata: {finalizers: [example.com/keep]}}
cases:
  a scale-down does not remove a pod with a finalizer:
    ask: [n1, --with, kubectl scale deployment/web -n app --replicas=0]
    verdict: at-risk
    outcome: hangs
    exit: 1
    findings: [stuck-terminating: at-risk]
  a rollout does not remove a pod with a finalizer:
    ask: [n1, --with, kubectl cordon n1, --with, kubectl rollout restart deployment/web -n app]
    verdict: at-risk
    outcome: hangs
    exit: 1
    findings: [stuck-terminating: at-risk]
