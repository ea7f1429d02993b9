# A webhook blocks its own replacement, and that of web. Without the deadlock, web still has one replica.
nodes: [n1, n2]
run:
  guard/guard: {on: [n1], service: {ports: [{port: 443}]}}
  shop/web: {on: [n1]}
cases:
  the audit has the cure for the victim, too:
    ask: [audit]
    verdict: unsafe
    exit: 1
    document: {/risks/0/cause: webhook-deadlock}
    findings: [failure-outage: at-risk]
  a failure names the webhook for pods, and not the first one:
    {ask: [node-failure, n1], verdict: unsafe, exit: 1, document: {/findings/2/message: webhook pods.example.com stays without an endpoint}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: apps.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: guard, name: guard}}
    rules: [{operations: [CREATE], apiGroups: [example.com], apiVersions: [v1], resources: [apps]}]
  - name: pods.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: guard, name: guard}}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
