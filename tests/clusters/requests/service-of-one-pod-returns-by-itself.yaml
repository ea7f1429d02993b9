# The replacement of a StatefulSet's pod gets the same name label.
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
      - {metadata: {labels: {statefulset.kubernetes.io/pod-name: db-1}}}
      - {metadata: {labels: {statefulset.kubernetes.io/pod-name: db-2}}}
    startup: 90
    object: {spec: {serviceName: db}}
cases:
  the Service comes back with its pod:
    ask: [n1]
    verdict: safe
    outcome: finishes
    exit: 0
    hides: [until you fix it]
  without Services, the failure of its node is not safe:
    ask: [node-failure, n1]
    without: [Service]
    verdict: unknown
    exit: 3
    notAssessed: [whether a Service selects only db-0]
---
apiVersion: v1
kind: Service
metadata: {name: db-primary, namespace: app}
spec: {clusterIP: 10.96.0.35, selector: {statefulset.kubernetes.io/pod-name: db-0}, ports: [{port: 80, targetPort: 8000}]}
