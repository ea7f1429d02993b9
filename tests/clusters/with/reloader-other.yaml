{apiVersion: v1, kind: ConfigMap, metadata: {name: read, namespace: app}, data: {mode: old}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: other, namespace: app}, data: {mode: new}}
