NAME: web
NAMESPACE: shop
STATUS: pending-upgrade
REVISION: 2
HOOKS:
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: backup, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
spec: {accessModes: [ReadWriteMany]}
MANIFEST:
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "app:2"}]}
