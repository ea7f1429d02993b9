# A preStop hook delays SIGTERM only for its own container.
nodes: [n1, n2, n3]
run:
  app/web:
    on: [n1, n2]
    spec:
      containers:
        - name: app
          image: registry.example/app:1
          ports: [{containerPort: 8000}]
          resources: {requests: {cpu: 100m}}
          readinessProbe: {httpGet: {path: /health, port: 8000}}
        - {name: sql-proxy, image: 'registry.example/app:1', resources: {requests: {cpu: 100m}}, lifecycle: {preStop: {sleep: {seconds: 5}}}}
    startup: 20
    service: {clusterIP: 10.96.0.138, ports: [{port: 80, targetPort: 8000}], type: LoadBalancer}
cases:
  the main container lacks a hook:
    ask: [rollout-preflight, deployment/web, -n, app]
    verdict: safe
    exit: 0
    findings: [{pre-stop-missing: info}]
