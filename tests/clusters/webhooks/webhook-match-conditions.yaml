nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2]}
cases:
  the verdict is unknown if an unavailable eviction webhook has matchConditions:
    {ask: [n1], verdict: unknown, outcome: unknown, exit: 3, findings: [not-assessed], notAssessed: [picky.example.com]}
  matchConditions do not matter if nothing is evicted:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0, absent: [not-assessed]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: picky}
webhooks:
  - name: picky.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: gone, name: gone}}
    matchConditions: [{name: some, expression: "request.userInfo.username != 'nobody'"}]
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods/eviction]}]
