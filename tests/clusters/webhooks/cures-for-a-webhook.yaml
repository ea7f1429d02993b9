# A second replica only makes the deadlock of a webhook with its own pods rarer.
# Source: https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices.
nodes: [n1, n2]
run:
  guard/guard: {on: [n1], service: {ports: [{port: 443}]}}
cases:
  the cure is an exemption:
    ask: [audit]
    verdict: unsafe
    exit: 1
    document: {/risks/0/cause: webhook-deadlock, /risks/0/cure/kind: proven}
    shows: [exempt namespace guard from the webhooks of guard, they then check nothing in guard]
  a failure gets the same cure:
    {ask: [node-failure, n1], verdict: unsafe, exit: 1, document: {/risks/0/cause: webhook-deadlock}, shows: [exempt namespace guard]}
  with two replicas the audit still names it:
    ask: [audit, --with, "kubectl scale deployment/guard -n guard --replicas=2", --max-downtime, 1h]
    verdict: safe
    exit: 0
    findings: [{webhook-deadlock: info}]
    shows: [exempt namespace guard]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: guard, name: guard}}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
