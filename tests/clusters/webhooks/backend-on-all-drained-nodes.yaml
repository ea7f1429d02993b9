# One `kubectl drain` takes both nodes of a webhook. Only a PDB makes it wait for the first replacement.
nodes: [n1, n2, n3]
run:
  certs/hook: {on: [n1, n2], startup: 5, service: {ports: [{port: 443}]}}
cases:
  a webhook may be down while both replacements start:
    {ask: [n1, n2], verdict: at-risk, exit: 1, outcome: finishes, findings: [webhook-unserved: at-risk]}
  one node leaves it an endpoint:
    {ask: [n1], verdict: safe, exit: 0, outcome: finishes, absent: [webhook-unserved]}
  a PDB keeps an endpoint:
    ask: [n1, n2, --with, kubectl create pdb hook -n certs --selector=app=hook --max-unavailable=1]
    verdict: safe
    exit: 0
    outcome: finishes
    absent: [webhook-unserved]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: certs}
webhooks:
  - name: hook.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: certs, name: hook}}
    rules: [{operations: [CREATE, UPDATE], apiGroups: [certs.example.com], apiVersions: [v1], resources: [certificates]}]
