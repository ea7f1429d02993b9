apiVersion: v1
kind: Secret
metadata: {name: db, namespace: shop}
stringData: {host: db, password: example}
