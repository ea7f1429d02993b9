# A prediction grades only what it adds, but it names the outages that matter to it.
nodes: [n1, n2, n3, n4]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  kube-system/coredns: {on: [n4], labels: {k8s-app: kube-dns}, waiting: CrashLoopBackOff}
  app/model: {on: [n1], waiting: CrashLoopBackOff}
  app/web: {on: [n1, n2]}
cases:
  a drain names the outage of DNS:
    {ask: [n2], verdict: safe, outcome: finishes, exit: 0, document: {/brokenNow: [coredns is down]}}
  a rollout names the outage of DNS:
    {ask: [rollout-preflight, deployment/web, -n, app], verdict: safe, exit: 0, shows: [coredns is down]}
  a safe drain names a workload on its node:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, document: {/brokenNow: [coredns is down, model is down]}}
  a safe failure does not say that it keeps a Ready pod:
    ask: [node-failure, n1]
    verdict: safe
    exit: 0
    document: {/brokenNow: [coredns is down, model is down]}
    opens: [no workload loses its last Ready pod]
