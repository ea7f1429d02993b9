# small holds one pod, so a required spread would stop api at five.
nodes: [n1, n2, small]
nodeFields: {small: {allocatable: {cpu: '4'}}}
run:
  app/api: {on: [n1, n1], requests: {cpu: '3'}, hashed: true, service: {ports: [{port: 80}]}}
cases:
  the spread is a preference:
    {ask: [audit], verdict: at-risk, exit: 1, findings: [failure-outage: at-risk], shows: [ScheduleAnyway], hides: [DoNotSchedule]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: api, namespace: app}
spec: {minReplicas: 2, maxReplicas: 10, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: api}}
