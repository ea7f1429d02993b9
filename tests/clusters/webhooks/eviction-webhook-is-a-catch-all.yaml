nodes: [n1, n2, n3]
run:
  shop/web: {on: [n1, n2]}
  gatekeeper/gatekeeper: {on: [n2, n3], service: {ports: [{port: 443}]}}
cases:
  a rule that has every resource is assumed to admit:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, absent: [webhook-blocks-eviction]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: gatekeeper}
webhooks:
- name: validation.gatekeeper.sh
  failurePolicy: Ignore
  sideEffects: None
  clientConfig: {service: {namespace: gatekeeper, name: gatekeeper, port: 443}}
  rules:
  - {apiGroups: ['*'], apiVersions: ['*'], operations: [CREATE, UPDATE], resources: ['*', pods/exec, pods/eviction]}
