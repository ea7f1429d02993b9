apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: second}
webhooks:
  - name: second.example.com
    clientConfig: {service: {namespace: shop, name: gaurd}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
