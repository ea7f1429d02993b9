# A step restarts the webhook's only pod on another node first, so only the database goes down.
nodes: [n1, n2, n3]
run:
  guard/guard: {on: [n1], service: {ports: [{port: 443}]}}
  db/postgresql: {kind: StatefulSet, on: [n1]}
cases:
  a step is judged with its preparation:
    ask: [drain-plan]
    verdict: at-risk
    exit: 1
    document: {/steps/2/verdict: at-risk}
    shows: [first restart guard on another node, "In step 3 (n1), postgresql has no Ready pod"]
    hides: [stops before an unsafe step]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: guard, name: guard}}
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [guard]}]}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
