nodes: [n1, n2, n3]
run:
  pay/store: {kind: StatefulSet, on: [n1, n2, n3], each: [{metadata: {labels: {active: 'true'}}}]}
cases:
  a rollout names the Service:
    {ask: [rollout-preflight, statefulset/store, -n, pay], verdict: safe, exit: 0, findings: [service-unserved: info], shows: [Service store-active selects only store-0]}
---
apiVersion: v1
kind: Service
metadata: {name: store-active, namespace: pay}
spec: {selector: {app: store, active: 'true'}, ports: [{port: 80}]}
