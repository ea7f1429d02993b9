# metrics is known to scale, blog is not, both replicas of shop are on one node, and calm has no problem.
nodes: [n1, n2, n3, n4]
run:
  kube-system/metrics: {on: [n1], labels: {app: metrics, app.kubernetes.io/name: metrics-server}}
  team/blog: {on: [n2]}
  team/shop: {on: [n3, n3]}
  other/calm: {on: [n1, n2, n4]}
cases:
  a component that is known to scale gets a command:
    ask: [audit, -n, kube-system]
    verdict: at-risk
    exit: 1
    document:
      /fixes/0/commands/1: kubectl scale deployment/metrics -n kube-system --replicas=2 --current-replicas=1
      /workloads/0/drain: at-risk
      /workloads/0/rollout: safe
      /workloads/0/nodeFailure: at-risk
  the command removes what it promises:
    {ask: [audit, -n, kube-system, --with, kubectl scale deployment/metrics -n kube-system --replicas=2], verdict: safe, exit: 0}
  a workload without evidence gets no command:
    ask: [audit, deployment/blog]
    verdict: at-risk
    exit: 1
    document: {/fixes/0/text: "run 2 replicas of blog on different nodes, if it supports that", /fixes/0/commands: []}
  replicas on one node get a spread:
    {ask: [audit, deployment/shop, -n, team], verdict: at-risk, exit: 1, document: {/fixes/0/text: add a topology spread constraint to shop}}
  a namespace without problems is safe:
    {ask: [audit, -n, other], verdict: safe, exit: 0, document: {/fixes: []}}
  an outage blocks nothing:
    {ask: [audit, --fail-on, blocked], verdict: at-risk, exit: 0, findings: [single-replica]}
  by-design accepts no other outage:
    {ask: [audit, -n, team, --accept, by-design], verdict: at-risk, exit: 1, findings: [single-replica]}
  a mistyped namespace does not pass:
    {ask: [audit, -n, taem], exit: 2, says: namespace taem has no workload}
