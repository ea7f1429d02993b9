apiVersion: v1
kind: ServiceAccount
metadata: {name: migrator, annotations: {argocd.argoproj.io/tracking-id: 'shop:/ServiceAccount:shop/migrator'}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {argocd.argoproj.io/sync-wave: '-1'}}
spec: {template: {spec: {serviceAccountName: migrator, restartPolicy: Never, containers: [{name: main, image: 'app:2'}]}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: files, annotations: {argocd.argoproj.io/sync-wave: '-1'}}
spec: {accessModes: [ReadWriteOnce], storageClassName: late, resources: {requests: {storage: 1Gi}}}
