{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app}, spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {
        labels: {app: web}}, spec: {containers: [{name: main, image: 'app:1', resources: {limits: {memory: 0.1Gi}}}]}}}}
