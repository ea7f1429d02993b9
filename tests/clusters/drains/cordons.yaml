nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2]}
cases:
  existing cordons of the drained node and of another node are reported:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, findings: [node-already-cordoned, another-node-cordoned: info]}
  replacements are Pending if the only remaining node is cordoned:
    {ask: [n1, n2], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe]}
  the order of the nodes and a node/ prefix make no difference:
    {ask: [node/n2, n1], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe]}
  a node that is named twice is drained once:
    {ask: [n1, n1], verdict: safe, outcome: finishes, exit: 0, document: {/nodes: [n1]}}
  an unknown node is a usage error:
    {ask: [n1, n9], exit: 2, says: there is no node n9}
  a selector that matches no node is a usage error:
    {ask: [-l, "a=b"], exit: 2, says: the selector matches no node}
  the verdict is unknown without pods:
    {ask: [n1], without: [Pod], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [pods on n1]}
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1}}
spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3}}
spec: {unschedulable: true}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
