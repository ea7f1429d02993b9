# A webhook on another node that excludes namespaces by name. Its selector can be evaluated without their labels.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n2]}
  hooks/hook: {on: [n2], labels: {app: hook}, spec: {containers: [{name: main, ports: [{containerPort: 8443}]}]}}
cases:
  a selector on the namespace name needs no Namespace objects:
    ask: [n1]
    without: [Namespace]
    verdict: safe
    outcome: finishes
    exit: 0
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: hooks}, spec: {selector: {app: hook}, ports: [{port: 443, targetPort: 8443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: hook}
webhooks:
  - name: hook.example.org
    failurePolicy: Fail
    clientConfig: {service: {name: hook, namespace: hooks}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system]}]}
