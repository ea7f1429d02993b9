{apiVersion: v1, kind: ConfigMap, metadata: {name: read, namespace: app}, data: {mode: new}}
