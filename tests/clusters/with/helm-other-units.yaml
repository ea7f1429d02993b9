apiVersion: apps/v1
kind: Deployment
metadata: {name: cache}
spec:
  replicas: 2
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec: {containers: [{name: main, image: "app:1"}], volumes: [{name: tmp, emptyDir: {sizeLimit: 2048Mi}}]}
