# A Service that selects one pod of a StatefulSet has no endpoint while that pod is replaced.
nodes: [n1, n2, n3]
run:
  app/db:
    on: [n1, n2, n3]
    kind: StatefulSet
    requests: {cpu: 100m}
    container:
      name: app
      image: registry.example/app:1
      ports: [{containerPort: 8000}]
      readinessProbe: {httpGet: {path: /health, port: 8000}}
      lifecycle: {preStop: {sleep: {seconds: 5}}}
    each:
      - {metadata: {labels: {statefulset.kubernetes.io/pod-name: db-0}}}
      - {metadata: {labels: {statefulset.kubernetes.io/pod-name: db-1, role: leader}}}
      - {metadata: {labels: {statefulset.kubernetes.io/pod-name: db-2}}}
    startup: 90
    object: {spec: {serviceName: db}}
cases:
  the answer names the Service:
    ask: [rollout-preflight, statefulset/db, -n, app]
    verdict: safe
    exit: 0
    shows: [Service db-primary has no endpoint]
  a new pod gets the labels that its template lacks:
    ask: [rollout-preflight, --with, kubectl rollout restart statefulset/db -n app]
    verdict: safe
    exit: 0
    shows: [a new pod of db gets the label role for Service db-leader]
    hides: [until you fix the change]
---
apiVersion: v1
kind: Service
metadata: {name: db-primary, namespace: app}
spec: {clusterIP: 10.96.0.35, selector: {statefulset.kubernetes.io/pod-name: db-0}, ports: [{port: 80, targetPort: 8000}]}
---
{apiVersion: v1, kind: Service, metadata: {name: db-leader, namespace: app}, spec: {selector: {app: db, role: leader}, ports: [{port: 80, targetPort: 8000}]}}
