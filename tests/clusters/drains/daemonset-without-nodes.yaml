# kubectl get all has no nodes. The DaemonSet has 2 Ready pods on 2 nodes, and its status says so.
nodes: []
run:
  kube-system/agent:
    on: [n1, n2]
    kind: DaemonSet
    requests: {cpu: 100m}
    container: {name: agent, image: 'example.com/agent:1'}
    startup: 20
  shop/web: {on: [n1, n2], hashed: true, requests: {cpu: 500m}, container: {name: web, image: 'example.com/web:1'}, startup: 20}
cases:
  without Nodes, a DaemonSet has as many replicas as it has pods:
    ask: [rollout-preflight, -A]
    partial: true
    verdict: unknown
    exit: 3
    findings: [{not-assessed: unknown}]
    hides: [2/3, 3 nodes]
    document: {/rollouts/1/name: agent, /rollouts/1/replicas: 2}
