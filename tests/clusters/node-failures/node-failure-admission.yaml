# Webhooks and quotas that reject replacements after a node failure.
nodes: [own, cycle, guarded, half, quota, spare]
run:
  own/own: {on: [own]}
  left/left: {on: [cycle]}
  right/right: {on: [cycle]}
  hooks/guard: {on: [guarded]}
  guarded/web: {on: [guarded]}
  hooks/half: {on: [half, spare]}
  limited/web: {on: [quota]}
cases:
  a webhook that guards its own pods never recovers:
    ask: [node-failure, own]
    verdict: unsafe
    exit: 1
    findings: [{webhook-unserved: unsafe}, {failure-stays-down: unsafe}]
    document:
      /workloads/0/recovery: "node-returns"
      /workloads/0/cause: "webhook-deadlock"
  two webhooks that guard each other never recover:
    ask: [node-failure, cycle]
    verdict: unsafe
    exit: 1
    findings: [failure-stays-down]
    document:
      /workloads/0/cause: "webhook-deadlock"
      /workloads/1/cause: "webhook-deadlock"
  a pod waits for the replacement of its webhook:
    ask: [node-failure, guarded]
    verdict: unsafe
    exit: 1
    findings: [{webhook-unserved: unsafe}]
    document:
      /workloads/0/name: "guard"
      /workloads/1/recovery: "automatic"
      /workloads/1/cause: "webhook"
  a webhook with another endpoint only loses some calls:
    ask: [node-failure, half]
    verdict: safe
    exit: 0
    findings: [failure-calls-time-out]
  a full quota delays the replacement:
    ask: [node-failure, quota]
    verdict: at-risk
    exit: 1
    findings: [failure-outage]
    document:
      /workloads/0/cause: "quota"
      /workloads/0/recoverySeconds: {"least": 400, "most": 1435}
---
apiVersion: v1
kind: Service
metadata: {name: own, namespace: own}
spec: {selector: {app: own}, ports: [{port: 443, targetPort: 9443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: own}
webhooks:
  - name: own.example.com
    clientConfig: {service: {namespace: own, name: own}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: own}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
apiVersion: v1
kind: Service
metadata: {name: left, namespace: left}
spec: {selector: {app: left}, ports: [{port: 443, targetPort: 9443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: left}
webhooks:
  - name: left.example.com
    clientConfig: {service: {namespace: left, name: left}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: right}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
apiVersion: v1
kind: Service
metadata: {name: right, namespace: right}
spec: {selector: {app: right}, ports: [{port: 443, targetPort: 9443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: right}
webhooks:
  - name: right.example.com
    clientConfig: {service: {namespace: right, name: right}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: left}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
apiVersion: v1
kind: Service
metadata: {name: guard, namespace: hooks}
spec: {selector: {app: guard}, ports: [{port: 443, targetPort: 9443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    clientConfig: {service: {namespace: hooks, name: guard}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: guarded}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
apiVersion: v1
kind: Service
metadata: {name: half, namespace: hooks}
spec: {selector: {app: half}, ports: [{port: 443, targetPort: 9443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: half}
webhooks:
  - name: half.example.com
    clientConfig: {service: {namespace: hooks, name: half}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: guarded}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: pods, namespace: limited}
spec: {hard: {pods: "1"}}
status: {hard: {pods: "1"}, used: {pods: "1"}}
