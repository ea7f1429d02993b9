# An HPA with several problems. One command prints its corrected manifest.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n2]}
cases:
  the corrected HPA keeps its supported metrics:
    ask: [gpu]
    verdict: at-risk
    exit: 0
    findings: [hpa-metric-unsupported, hpa-min-one, hpa-version-removed]
    document:
      /findings/2/code: hpa-version-removed
      /findings/2/remedy/command: >-
        kubectl patch hpa web -n app --type=json -p
        '[{"op":"remove","path":"/spec/metrics/2"},{"op":"replace","path":"/spec/metrics/0","value":{"type":"Pods","pods":{"metric":{"name":"DCGM_FI_DEV_GPU_UTIL"},"target":{"type":"AverageValue","averageValue":"80"}}}},{"op":"add","path":"/spec/minReplicas","value":2}]'
        --dry-run=client -o yaml
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
  namespace: app
  managedFields: [{manager: helm, operation: Update, apiVersion: autoscaling/v2beta2}]
spec:
  scaleTargetRef: {kind: Deployment, name: web}
  maxReplicas: 4
  metrics:
    - {type: Resource, resource: {name: nvidia.com/gpu}}
    - {type: Resource, resource: {name: cpu}}
    - {type: Resource, resource: {name: nvidia.com/gpumem}}
