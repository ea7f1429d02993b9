NAME: gpustack-operator
NAMESPACE: gpustack-system
STATUS: pending-upgrade
REVISION: 2
DESCRIPTION: Dry run complete
HOOKS:
MANIFEST:
---
# Source: gpustack-operator/charts/csi-driver-nfs/templates/csi-nfs-controller.yaml
apiVersion: apps/v1
kind: Deployment
metadata: {name: csi-nfs-controller}
spec:
  replicas: 2
  selector:
    matchLabels: {app: csi-nfs-controller}
  template:
    metadata:
      labels: {app: csi-nfs-controller}
    spec:
      containers:
      - {name: nfs, image: 'nfs:1'}
  strategy: {type: Recreate}
