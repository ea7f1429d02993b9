# An HPA runs one replica of each Deployment, and a percentage requires that pod.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  edge/router: {on: [n1], budget: {minAvailable: 80%}}
  shop/web: {on: [n1], budget: {minAvailable: 50%}}
cases:
  the PDB keeps its effect at a larger scale:
    ask: [pdb, -n, edge]
    verdict: at-risk
    exit: 0
    findings: [hpa-budget]
    shows: ['"maxUnavailable":1,"minAvailable":null']
    hides: ['"0%"']
  a second replica is enough for a low percentage:
    {ask: [pdb, -n, shop], verdict: at-risk, exit: 0, findings: [hpa-budget], shows: ['"minReplicas":2'], hides: ['"0%"']}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: router, namespace: edge}
spec: {minReplicas: 1, maxReplicas: 12, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: router}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: shop}
spec: {minReplicas: 1, maxReplicas: 12, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
