apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: store, namespace: app}
spec: {podSelector: {matchLabels: {app: store}}, policyTypes: [Ingress]}
