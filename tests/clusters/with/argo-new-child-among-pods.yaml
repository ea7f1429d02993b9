{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app, annotations: {argocd.argoproj.io/tracking-id: 'app:apps/Deployment:app/web'}},
  spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: 'app:1', envFrom: [
              {configMapRef: {name: config-1}}, {secretRef: {name: keys}}, {secretRef: {name: from-vault}}]}]}}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: config-1, namespace: app, annotations: {argocd.argoproj.io/tracking-id: 'app:/ConfigMap:app/config-1'}},
  data: {A: '1'}}
---
{apiVersion: v1, kind: Secret, metadata: {name: keys, namespace: app, annotations: {argocd.argoproj.io/tracking-id: 'app:/Secret:app/keys'}}, data: {A: ++++++++}}
---
{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: child, namespace: argocd, annotations: {argocd.argoproj.io/tracking-id: 'app:argoproj.io/Application:argocd/child'}},
  spec: {destination: {namespace: app}, syncPolicy: {automated: {prune: true}, syncOptions: []}}}
