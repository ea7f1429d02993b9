NAME: hooked
NAMESPACE: shop
STATUS: pending-upgrade
REVISION: 2
HOOKS:
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: hooked, annotations: {helm.sh/hook: "post-install,post-upgrade", helm.sh/resource-policy: keep}}
spec:
  replicas: 2
  selector: {matchLabels: {app: hooked}}
  template:
    metadata: {labels: {app: hooked}}
    spec: {containers: [{name: main, image: "app:2"}]}
MANIFEST:
