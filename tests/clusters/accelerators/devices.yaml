# ResourceClaims that stay allocated because a consumer other than a pod reserves them.
nodes: [n1, n2, n3]
run:
  app/pinned: {on: [n1], spec: {resourceClaims: [{name: gpu, resourceClaimName: pinned}]}}
  app/shared: {on: [n2], spec: {resourceClaims: [{name: gpu, resourceClaimName: shared}]}}
cases:
  the replacement is Pending if only the drained node can access its devices:
    {ask: [n1], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe]}
  the replacement moves to another node that can access its devices:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, absent: [replacement-pending, not-assessed], document: {/evictions/0/replacement/nodes: [n3]}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: pinned, namespace: app}
spec: {devices: {requests: [{name: one, exactly: {deviceClassName: gpu.example.com}}]}}
status:
  reservedFor: [{apiGroup: example.com, resource: sessions, name: one, uid: ""}]
  allocation: {nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]}]}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: shared, namespace: app}
spec: {devices: {requests: [{name: one, exactly: {deviceClassName: gpu.example.com}}]}}
status:
  reservedFor: [{apiGroup: example.com, resource: sessions, name: one, uid: ""}]
  allocation: {nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n2, n3]}]}]}}
