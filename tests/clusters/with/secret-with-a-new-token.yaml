{apiVersion: v1, kind: Secret, metadata: {name: api, namespace: shop}, stringData: {token: second-value}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: web
      containers:
        - {name: app, image: 'web:1', ports: [{containerPort: 8000}], env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: api, key: token}}}]}
