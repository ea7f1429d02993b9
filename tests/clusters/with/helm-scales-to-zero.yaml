apiVersion: apps/v1
kind: Deployment
metadata: {name: guard}
spec:
  replicas: 0
  selector: {matchLabels: {app: guard}}
  template:
    metadata: {labels: {app: guard}}
    spec: {containers: [{name: main, image: "app:1"}]}
