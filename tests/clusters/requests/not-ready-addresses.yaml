nodes: [n1, n2]
run:
  app/hook: {on: [n1, n2], unready: true}
cases:
  unready pods serve a webhook whose Service has publishNotReadyAddresses:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, absent: [webhook-unserved]}
---
apiVersion: v1
kind: Service
metadata: {name: hook, namespace: app}
spec: {publishNotReadyAddresses: true, selector: {app: hook}, ports: [{port: 443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: hook}
webhooks:
  - name: hook.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: app, name: hook}}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
