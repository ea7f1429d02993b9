kind: State
title: "a Job pod, 24 other pods, and last the only pod of a webhook for updates"
rule: "the Job controller removes its finalizer before kubectl gets to the webhook's pod"
nodes: [{name: n1, labels: {pool: control}}, {name: n2}]
place:
  Job/batch/train: [n1]
  Deployment/docs/web: [n2, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1, n1]
  Deployment/hooks/guard: [n1]
steps:
  - drain: {nodes: [n1], flags: [--disable-eviction]}
expect:
  verdict: unsafe
  outcome: hangs
  findings: [finalizer-holds-pod]
  absent: [webhook-blocks-eviction]
  happens: {outcome: finishes}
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
      nodeSelector: {pool: control}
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
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods]}]
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [hooks]}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: docs}
spec:
  replicas: 25
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: main, image: example}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, namespace: batch}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: example}]
