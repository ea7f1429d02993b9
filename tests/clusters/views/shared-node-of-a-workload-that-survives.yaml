nodes: [n1, n2, n3, n4]
run:
  shop/web:
    on: [n1, n2, n3, n1, n2, n3, n1]
    hashed: true
  shop/api:
    on: [n1, n1]
    hashed: true
cases:
  only the workload on one node is said to go down:
    ask: [placement]
    verdict: at-risk
    exit: 0
    findings: [failure-outage, replicas-share-node]
    opens: [api is down]
    shows: [web has several replicas on one node]
  without Nodes, only those that pods name are counted:
    ask: [placement, web]
    without: [Node]
    verdict: unknown
    exit: 3
    notAssessed: [node]
    absent: [replicas-share-node]
