# KEDA reverts changes to the HPA of a ScaledObject.
nodes: [n1, n2]
run:
  app/web: {on: [n1]}
cases:
  the fix patches the ScaledObject, not the HPA:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document:
      /ways/0/before/1: kubectl rollout restart deployment/web -n app
      /findings/0/remedy/command: kubectl patch scaledobject web -n app --type=merge -p '{"spec":{"maxReplicaCount":5,"minReplicaCount":2}}'
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: keda-hpa-web, namespace: app, ownerReferences: [{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, name: web, uid: s, controller: true}]}
spec: {minReplicas: 1, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
