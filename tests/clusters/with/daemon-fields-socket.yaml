apiVersion: apps/v1
kind: DaemonSet
metadata: {name: store, namespace: app}
spec:
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      containers: [{name: main, image: 'store:1', volumeMounts: [{name: data, mountPath: /data}, {name: run, mountPath: /run/store}]}]
      initContainers: [{name: backup, image: 'backup:1', restartPolicy: Always, volumeMounts: [{name: backups, mountPath: /backups}]}]
      volumes:
        - {name: data, hostPath: {path: /srv/a}}
        - {name: run, hostPath: {path: /run/b}}
        - {name: backups, persistentVolumeClaim: {claimName: old}}
