{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app, annotations: {argocd.argoproj.io/tracking-id: 'app:apps/Deployment:app/web'}},
  spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: 'app:1', envFrom: [
              {configMapRef: {name: config-2}}, {secretRef: {name: keys}}, {secretRef: {name: from-vault}}]}]}}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: config-2, namespace: app, annotations: {argocd.argoproj.io/tracking-id: 'app:/ConfigMap:app/config-2'}},
  data: {A: '1'}}
---
{apiVersion: v1, kind: Secret, metadata: {name: keys, namespace: app, annotations: {argocd.argoproj.io/tracking-id: 'app:/Secret:app/keys'}}, data: {A: ++++++++}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, namespace: app, annotations: {argocd.argoproj.io/hook: PreSync}}, spec: {template: {spec: {
        restartPolicy: Never, containers: [{name: main, image: 'app:1', envFrom: [{configMapRef: {name: config-2}}, {secretRef: {name: keys}}, {secretRef: {
                  name: from-vault}}]}]}}}}
