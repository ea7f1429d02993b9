kind: State
title: "the only pod of a webhook for deletions, and 24 pods that are deleted after it"
rule: "kubectl sends five requests a second after the first ten, so the webhook is down for the last ones"
nodes: [{name: n1}, {name: n2}]
place:
  Deployment/hooks/guard: [n1]
  Deployment/shop/web: [n2, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1]
steps:
  - drain: {nodes: [n1], flags: [--disable-eviction]}
expect:
  verdict: at-risk
  outcome: fails
  findings: [webhook-blocks-eviction]
  happens: {words: "failed calling webhook"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: guard, namespace: hooks}
spec:
  replicas: 1
  selector: {matchLabels: {app: guard}}
  template:
    metadata: {labels: {app: guard}, annotations: {test.gpustack-ha/start-delay: "8"}}
    spec:
      containers: [{name: main, image: example, ports: [{containerPort: 8443}]}]
---
apiVersion: v1
kind: Service
metadata: {name: guard, namespace: hooks}
spec: {selector: {app: guard}, ports: [{port: 443, targetPort: 8443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.org
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig: {service: {name: guard, namespace: hooks}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [pods]}]
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [hooks]}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 25
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: main, image: example}]
