NAME: applied
NAMESPACE: shop
STATUS: pending-upgrade
REVISION: 2
HOOKS:
MANIFEST:
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: applied}
spec:
  replicas: 2
  selector: {matchLabels: {app: applied}}
  template:
    metadata: {labels: {app: applied}}
    spec: {containers: [{name: main, image: "app:2", resources: {limit: {cpu: 1}}}]}
