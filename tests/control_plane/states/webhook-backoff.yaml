kind: State
title: "eight pods are evicted while the webhook that admits their replacements is down"
rule: "each rejection doubles the ReplicaSet's backoff, but it creates all replacements in the end"
nodes: [{name: n1}, {name: n2}]
place:
  Deployment/queue-system/kueue-controller-manager: [n1]
  Deployment/app/web: [n1, n1, n1, n1, n1, n1, n1, n1]
steps:
  - drain: {nodes: [n1]}
expect:
  verdict: unsafe
  outcome: finishes
  findings: [webhook-unserved]
  happens: {gone: 9, landed: 9, notCreated: 0}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kueue-controller-manager, namespace: queue-system}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
      annotations: {test.gpustack-ha/start-delay: "8"}
    spec:
      containers: [{name: manager, image: example, ports: [{containerPort: 9443, name: webhook-server}]}]
---
apiVersion: v1
kind: Service
metadata: {name: kueue-webhook-service, namespace: queue-system}
spec:
  selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
  ports: [{port: 443, targetPort: webhook-server}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: kueue-validating-webhook-configuration}
webhooks:
  - name: vpod.kb.io
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig: {service: {name: kueue-webhook-service, namespace: queue-system, path: /validate--v1-pod}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}]
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, queue-system]}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: app}
spec:
  replicas: 8
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      labels: {app: web}
      annotations: {test.gpustack-ha/stop-delay: "3"}
    spec:
      containers: [{name: main, image: example}]
