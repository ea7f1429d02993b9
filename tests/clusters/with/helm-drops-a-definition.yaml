NAME: operator
NAMESPACE: shop
STATUS: pending-upgrade
REVISION: 2
HOOKS:
MANIFEST:
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator}
spec:
  replicas: 2
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec: {containers: [{name: main, image: "app:1"}]}
