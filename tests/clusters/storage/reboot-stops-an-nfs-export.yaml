nodes: [n1, n2, n3]
nodeFields: {n1: {address: 192.0.2.11}}
run:
  shop/gallery:
    on: [n2, n3]
    spec: {volumes: [{name: data, nfs: {server: 192.0.2.11, path: /export}}]}
cases:
  the plan names the workload that hangs:
    ask: [drain-plan, n1]
    verdict: at-risk
    exit: 1
    findings: [dependency-outage: at-risk]
    shows: [gallery]
