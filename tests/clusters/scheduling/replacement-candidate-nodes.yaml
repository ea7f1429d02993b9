# n2 fits only one of two replacements, and either may be scheduled there.
nodes: [n1, n2, n3]
run:
  app/one: {on: [n1], spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  app/other: {on: [n1], spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  app/rest: {on: [n2], spec: {containers: [{name: main, resources: {requests: {cpu: "15"}}}]}}
cases:
  both replacements list both candidate nodes:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/evictions/0/replacement/nodes: [n2, n3], /evictions/1/replacement/nodes: [n2, n3]}
