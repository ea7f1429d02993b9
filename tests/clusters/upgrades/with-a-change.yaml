# Changes with --with whose result is uncertain or differs from the request.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2, n3]
    each:
      - {status: {startTime: "2020-01-01T00:00:00Z"}}
      - {status: {startTime: "2020-01-01T00:00:01Z"}}
      - {status: {startTime: "2020-01-01T00:00:02Z"}}
cases:
  a scale-down may keep any of the pods of a similar age:
    {ask: [n3, --with, kubectl scale deployment/web -n app --replicas=1], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk]}
  a scale-down to two replicas is safe whichever pods remain:
    {ask: [n3, --with, kubectl scale deployment/web -n app --replicas=2], verdict: safe, outcome: finishes, exit: 0}
  "--with rejects a rollout whose pods fit on no node":
    ask: [n1, --with, 'kubectl patch deployment web -n app -p ''{"spec":{"template":{"spec":{"nodeSelector":{"pool":"new"}}}}}''']
    exit: 2
    says: the rollout of web may stall
