nodes: [n1, n2]
run:
  app/web: {on: [n1, n2]}
cases:
  each leftover has kubectl's name:
    ask: [placement]
    verdict: unsafe
    exit: 0
    findings: [webhook-down]
    shows: [mutatingwebhookconfiguration/left, validatingwebhookconfiguration/left]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: left}
webhooks:
  - name: pods.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: gone, name: hook}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: left}
webhooks:
  - name: pods.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: gone, name: hook}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
