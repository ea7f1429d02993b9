# The autoscaler runs 12 pods, and the chart says replicas 1. Each upgrade deletes 11 pods at once, and one pod takes all traffic until new ones have started. Leave replicas out of the chart.
# https://github.com/helm/helm/issues/11917 https://github.com/helm/helm/issues/7090
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  shop/web:
    on: [n3, n2, n1, n2, n2, n1, n1, n1, n2, n3, n3, n3]
    selector: {app.kubernetes.io/name: web}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: web
      image: 'registry.example/web:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 60
    object:
      metadata:
        labels: {app.kubernetes.io/name: web, app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: web, meta.helm.sh/release-namespace: shop}
    each:
      - {}
      - {}
      - {metadata: {name: web-1-10}}
      - {metadata: {name: web-1-11}}
      - {metadata: {name: web-1-2}}
      - {metadata: {name: web-1-3}}
      - {metadata: {name: web-1-4}}
      - {metadata: {name: web-1-5}}
      - {metadata: {name: web-1-6}}
      - {metadata: {name: web-1-7}}
      - {metadata: {name: web-1-8}}
      - {metadata: {name: web-1-9}}
cases:
  chart resets autoscaled replicas:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/chart-resets-autoscaled-replicas.yaml]
    verdict: at-risk
    exit: 1
    findings: [{replicas-lowered: at-risk}]
    shows: [autoscaler]
---
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: shop
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: web, meta.helm.sh/release-namespace: shop}
spec: {selector: {app.kubernetes.io/name: web}, ports: [{name: main, port: 8080, targetPort: 8080}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
  namespace: shop
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: web, meta.helm.sh/release-namespace: shop}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 6
  maxReplicas: 30
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
status: {currentReplicas: 12, desiredReplicas: 12}
