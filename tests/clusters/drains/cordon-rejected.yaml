# An unavailable webhook rejects the cordon.
nodes: [n1, n2]
namespaces: [guard]
run:
  app/web: {on: [n1, n2]}
cases:
  a replacement returns to the node if the cordon fails:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [webhook-blocks-eviction: at-risk, replacement-returns: at-risk]
    document: {/findings/1/message: "web starts on the drained node again, as the cordon fails. It then stops with the machine"}
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: guard}, spec: {selector: {app: hook}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: hook}
webhooks:
  - name: hook.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: guard, name: hook}}
    rules: [{operations: [UPDATE], apiGroups: [''], apiVersions: [v1], resources: [nodes]}]
