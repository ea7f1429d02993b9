NAME: app
NAMESPACE: app
STATUS: pending-upgrade
REVISION: 2
HOOKS:
MANIFEST:
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: app}, spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {
        labels: {app: web}}, spec: {containers: [{name: main, image: 'app:1'}]}}}}
