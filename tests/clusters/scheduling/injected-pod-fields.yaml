# A replacement gets the same changes that a webhook or an admission plugin made to the old pod.
nodes: [n1, n2, n3]
run:
  mesh/web: {on: [n1, n1], pod: {spec: {containers: [{name: main}, {name: proxy, resources: {requests: {cpu: "9"}}}]}}}
  mesh/big: {on: [n2], spec: {containers: [{name: main, resources: {requests: {cpu: "9"}}}]}}
  team/web: {on: [n3], pod: {spec: {nodeSelector: {kubernetes.io/hostname: n3}}}}
cases:
  an injected sidecar leaves capacity for only one replacement:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk],
     document: {/evictions/1/replacement/reasons/0/reason: Insufficient cpu}}
  the namespace's node selector keeps the replacement Pending:
    {ask: [n3], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe],
     document: {/evictions/0/replacement/outcome: pending}}
