# The only pod of a webhook crash-loops, so the API server rejects the new pods of namespace shop.
nodes: [n1, n2, n3]
run:
  policy/guard: {on: [n3], service: {ports: [{port: 443}]}, waiting: CrashLoopBackOff}
  shop/web: {on: [n1]}
  shop/cart: {on: [n1]}
cases:
  the audit repairs its pod:
    {ask: [audit], verdict: unsafe, exit: 1, findings: [webhook-down], shows: &step [fix what makes guard crash]}
  so does a drain:
    {ask: [n1], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-not-created], shows: *step}
  so does a failure:
    {ask: [node-failure, n1], verdict: unsafe, exit: 1, findings: [failure-stays-down], shows: *step}
  rollouts that stall for that reason share one sentence:
    {ask: [rollout-preflight, deployment/cart, deployment/web, -n, shop], verdict: unsafe, exit: 1, findings: [rollout-stalls], shows: [fix what makes guard crash, web has the same risk]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: policy, name: guard, port: 443}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
