# HPAs as an API server returns them: in `autoscaling/v2`, whichever version they were written in.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n2]}
  new/web: {on: [n1, n2]}
cases:
  gpu reports an HPA that Helm wrote in a removed API version:
    {ask: [gpu], verdict: at-risk, exit: 0, findings: [hpa-version-removed: at-risk], document: {/findings/0/object/name: charted, /findings/1: null}}
  verify fails for an HPA written in a removed API version:
    {ask: [verify], verdict: at-risk, exit: 1, findings: [hpa-version-removed: at-risk], document: {/checks/6/component: autoscalers, /checks/6/state: fail}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: charted
  namespace: app
  managedFields:
    - {manager: helm, operation: Update, apiVersion: autoscaling/v2beta2, fieldsV1: {'f:spec': {}}}
    - {manager: kube-controller-manager, operation: Update, apiVersion: autoscaling/v2, subresource: status}
spec: {scaleTargetRef: {kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 4}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: renewed
  namespace: new
  managedFields:
    - {manager: helm, operation: Update, apiVersion: autoscaling/v2beta2}
    - {manager: helm, operation: Update, apiVersion: autoscaling/v2}
spec: {scaleTargetRef: {kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 4}
