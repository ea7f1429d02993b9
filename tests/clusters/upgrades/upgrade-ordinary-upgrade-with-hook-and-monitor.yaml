# The chart leaves replicas to the autoscaler, its hook can run, and its ServiceMonitor starts no pods. This must stay safe.
nodes: [n1, n2, n3]
allNodes: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  shop/web:
    on: [n3, n2, n1, n2, n3, n1]
    selector: {app.kubernetes.io/name: web}
    hashed: true
    requests: {cpu: 100m, memory: 128Mi}
    container:
      name: web
      image: 'registry.example/web:1.0'
      ports: [{name: main, containerPort: 8080}]
      readinessProbe: {tcpSocket: {port: 8080}}
    startup: 10
    object:
      metadata:
        labels: {app.kubernetes.io/name: web, app.kubernetes.io/managed-by: Helm}
        annotations: {meta.helm.sh/release-name: web, meta.helm.sh/release-namespace: shop}
cases:
  ordinary upgrade with hook and monitor:
    ask: [rollout-preflight, -n, shop, --with, tests/clusters/with/ordinary-upgrade-with-hook-and-monitor.yaml]
    verdict: safe
    exit: 0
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
  minReplicas: 3
  maxReplicas: 30
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
status: {currentReplicas: 6, desiredReplicas: 6}
