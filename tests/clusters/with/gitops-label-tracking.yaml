# Source: legacy/templates/api.yaml
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: legacy}
spec:
  selector: {matchLabels: {app: api}}
  template: {metadata: {labels: {app: api}}, spec: {containers: [{name: main, image: 'app:2'}]}}
