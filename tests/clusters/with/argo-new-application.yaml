{apiVersion: apps/v1, kind: Deployment, metadata: {name: blog, namespace: blog, annotations: {argocd.argoproj.io/tracking-id: 'blog:apps/Deployment:blog/blog'}},
  spec: {replicas: 2, selector: {matchLabels: {app: blog}}, template: {metadata: {labels: {app: blog}}, spec: {containers: [{name: main, image: 'app:1'}]}}}}
