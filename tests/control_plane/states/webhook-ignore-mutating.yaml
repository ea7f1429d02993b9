kind: State
title: "a mutating webhook that fails open is evicted with a pod that it changes"
rule: "the replacement is created while the webhook has no endpoint"
nodes: [{name: n1}, {name: n2}]
place:
  Deployment/hooks/hook: [n1]
  Deployment/app/web: [n1, n2]
steps:
  - drain: {nodes: [n1]}
expect:
  verdict: at-risk
  outcome: finishes
  findings: [webhook-unserved]
  absent: [replacement-not-created]
  happens: {gone: 2, landed: 2}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: example}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: hook, namespace: hooks}
spec:
  replicas: 1
  selector: {matchLabels: {app: hook}}
  template:
    metadata: {labels: {app: hook}}
    spec:
      containers: [{name: main, image: example, ports: [{containerPort: 8443}]}]
---
apiVersion: v1
kind: Service
metadata: {name: hook, namespace: hooks}
spec: {selector: {app: hook}, ports: [{port: 443, targetPort: 8443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: hook}
webhooks:
  - name: hook.example.org
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    timeoutSeconds: 2
    clientConfig: {service: {name: hook, namespace: hooks, path: /requests/2048}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: app}}
