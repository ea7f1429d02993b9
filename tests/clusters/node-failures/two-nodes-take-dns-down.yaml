# n1 and n2 have just died, with both DNS pods and two members of a database.
nodes: [n1, n2, n3, n4, n5, n6, n7]
nodeFields:
  n1: &dead
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown}]}
  n2: *dead
run:
  app/api: {on: [n1], unready: true}
  data/db: {on: [n1, n2], kind: StatefulSet, unready: true}
  kube-system/coredns: {on: [n1, n2], labels: {k8s-app: kube-dns}, unready: true}
cases:
  the audit names DNS first: {ask: [audit], verdict: unsafe, exit: 1, findings: [node-not-ready], shows: ['As a result, coredns, api']}
  a failure does not speak of a drain:
    {ask: [node-failure, n1, n2], verdict: unsafe, exit: 1, findings: [node-not-responding], hides: [blocks a drain]}
