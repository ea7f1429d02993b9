kind: State
title: "a webhook denies new pods, and has denied one of the Deployment already"
rule: "its ReplicaSet reports that, and the replacement is denied, too"
nodes: [{name: n1}, {name: n2}]
place:
  Deployment/app/web: [n1, n1]
  Deployment/hooks/guard: [n2]
steps:
  - settle: 3
  - scale: {Deployment/app/web: 3}
  - drain: {nodes: [n1]}
expect:
  verdict: unsafe
  outcome: hangs
  findings: [replacement-not-created, pdb-blocks-drain]
  happens: {gone: 1, notCreated: 1}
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
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: guard, namespace: hooks}
spec:
  replicas: 1
  selector: {matchLabels: {app: guard}}
  template:
    metadata: {labels: {app: guard}}
    spec: {containers: [{name: main, image: example, ports: [{containerPort: 8443}]}]}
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
    timeoutSeconds: 5
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: app}}
    clientConfig: {service: {name: guard, namespace: hooks, path: /deny/403}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
