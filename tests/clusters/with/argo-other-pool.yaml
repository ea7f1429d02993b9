{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app, annotations: {argocd.argoproj.io/tracking-id: 'app:apps/Deployment:app/web'}},
  spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: 'app:1'}],
        nodeSelector: {group: new}}}}}
