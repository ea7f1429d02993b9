# A node on which the pod never fits is a domain with 0 pods, so a required maxSkew of 1 would allow one pod on each other node.
nodes: [cpu1, g1, g2, g3]
nodeFields: {g1: {allocatable: {nvidia.com/gpu: '8'}}, g2: {allocatable: {nvidia.com/gpu: '8'}}, g3: {allocatable: {nvidia.com/gpu: '8'}}}
run:
  ai/llm:
    on: [g1, g1]
    container: {resources: {requests: {nvidia.com/gpu: '1'}, limits: {nvidia.com/gpu: '1'}}}
    service: {ports: [{port: 80, targetPort: 8000}]}
cases:
  the spread is a preference:
    ask: [audit]
    verdict: at-risk
    exit: 1
    findings: [{failure-outage: at-risk}]
    shows: [ScheduleAnyway]
    hides: [DoNotSchedule]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: llm, namespace: ai}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: llm}, minReplicas: 2, maxReplicas: 12}
status: {currentReplicas: 2, desiredReplicas: 2}
