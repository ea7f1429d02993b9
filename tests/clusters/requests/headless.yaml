# Whether the API server can reach these Services depends on its flags.
nodes: [n1, n2, n3]
run:
  hooks/guard: {on: [n1, n2]}
  app/web: {on: [n3]}
  far/db: {on: [n3]}
cases:
  the verdict is unknown for a webhook behind a headless Service:
    {ask: [n1], verdict: unknown, outcome: finishes, exit: 3, findings: [not-assessed], notAssessed: [guard is headless]}
  the verdict is unknown for a webhook behind an ExternalName Service:
    {ask: [n3], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [outside is an ExternalName]}
---
apiVersion: v1
kind: Service
metadata: {name: guard, namespace: hooks}
spec: {clusterIP: None, selector: {app: guard}, ports: [{port: 443}]}
---
apiVersion: v1
kind: Service
metadata: {name: outside, namespace: hooks}
spec: {type: ExternalName, externalName: guard.example.com, ports: [{port: 443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: hooks, name: guard}}
    rules: [{operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments]}]
  - name: outside.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: hooks, name: outside}}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: app}}
