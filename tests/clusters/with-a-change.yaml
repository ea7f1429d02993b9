# --with, where the cluster does not simply become what was asked for.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2, n3]
    each:
      - {status: {startTime: "2020-01-01T00:00:00Z"}}
      - {status: {startTime: "2020-01-01T00:00:01Z"}}
      - {status: {startTime: "2020-01-01T00:00:02Z"}}
cases:
  any of the pods of one age may be the one that is left:
    {ask: [n3, --with, kubectl scale deployment/web -n app --replicas=1], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk]}
  no placement is worse:
    {ask: [n3, --with, kubectl scale deployment/web -n app --replicas=2], verdict: safe, outcome: finishes, exit: 0}
  a rollout whose pods fit nowhere is not taken for finished:
    ask: [n1, --with, 'kubectl patch deployment web -n app -p ''{"spec":{"template":{"spec":{"nodeSelector":{"pool":"new"}}}}}''']
    exit: 2
    says: the rollout of web may stall
