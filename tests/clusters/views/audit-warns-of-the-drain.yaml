nodes: [n1, n2]
run:
  policy/guard: {on: [n1], service: {ports: [{port: 443}]}}
  shop/web: {on: [n1, n2]}
cases:
  the failure opens the answer, and the drain is named, too:
    ask: [audit]
    verdict: unsafe
    exit: 1
    findings: [webhook-unserved]
    opens: [If n1 fails, A drain of n1 is also unsafe]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: policy, name: guard}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
