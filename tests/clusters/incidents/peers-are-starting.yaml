# The only Ready pod of a webhook is on n1. Its peer on n2 is a minute old.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  policy/guard:
    on: [n2, n1]
    service: {ports: [{port: 443}]}
    each: [{status: {startTime: '2026-03-02T09:59:00Z', conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-03-02T09:59:00Z'}]}}]
namespaces: [app]
cases:
  a failure advises waiting:
    ask: [node-failure, n1]
    verdict: unsafe
    exit: 1
    findings: [webhook-unserved]
    shows: [wait until the starting pods of guard are Ready]
    hides: [on more nodes, tolerationSeconds]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.org
    failurePolicy: Fail
    clientConfig: {service: {name: guard, namespace: policy}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [policy]}]}
