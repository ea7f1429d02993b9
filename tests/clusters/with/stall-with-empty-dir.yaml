{apiVersion: apps/v1, kind: Deployment, metadata: {name: files, namespace: app}, spec: {replicas: 1, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1,
        maxUnavailable: 1}}, selector: {matchLabels: {app: files}}, template: {metadata: {labels: {app: files}}, spec: {containers: [{name: main, image: 'app:1',
            volumeMounts: [{name: data, mountPath: /data}]}], volumes: [{name: data, emptyDir: {}}], priorityClassName: missing}}}}
