# Three workloads have the same name and one replica. The other nodes are empty.
nodes: [n1, n2, n3]
run: {dev/web: {on: [n1]}, staging/web: {on: [n1]}, prod/web: {on: [n1]}}
cases:
  each namespace gets the same cure:
    ask: [node-failure, n1]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
    hides: [find a node, Find a node]
    shows: ['dev/web, prod/web and staging/web']
