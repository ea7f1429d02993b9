# Webhooks with failurePolicy Ignore whose only pod is evicted. Each has its own node and namespace.
nodes: [identity, sidecar, opt-in, alone, validating, other-kind, spare]
run:
  identity/hook: {on: [identity]}
  identity/web: {on: [identity, spare]}
  sidecar/hook: {on: [sidecar]}
  sidecar/web: {on: [sidecar, spare], pod: {spec: {containers: [{name: main}, {name: vault-agent}]}}}
  opt-in/hook: {on: [opt-in]}
  opt-in/web: {on: [opt-in, spare], pod: {spec: {containers: [{name: main}, {name: vault-agent}]}}}
  alone/hook: {on: [alone]}
  alone/web: {on: [spare, spare]}
  validating/hook: {on: [validating]}
  validating/web: {on: [validating, spare]}
  other-kind/hook: {on: [other-kind]}
  other-kind/web: {on: [other-kind, spare]}
cases:
  without its Service, it is unknown whether a replacement misses the change:
    {ask: [identity, --accept=single-replica], without: [Service], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [no services]}
  a replacement may miss an unknown mutation:
    ask: [identity]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: at-risk]
    document:
      /ways/0/verdict: safe
  accepting the webhook's outage does not hide the missed mutation:
    ask: [identity, --accept, single-replica]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: at-risk]
  a replacement may miss its sidecar:
    ask: [sidecar]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: at-risk]
  the sidecar is recognized without the template:
    ask: [sidecar]
    without: [ReplicaSet, Deployment]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: at-risk]
  a sidecar of another injector is not attributed to the webhook:
    ask: [opt-in]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: info]
  only the pod of the webhook is recreated:
    ask: [alone]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: info]
  a validating webhook changes nothing:
    ask: [validating]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: info]
  the webhook is not called for pods:
    ask: [other-kind]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: info]
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: identity}, spec: {selector: {app: hook}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: identity}
webhooks:
  - name: pod-identity.example.com
    failurePolicy: Ignore
    clientConfig: {service: {name: hook, namespace: identity}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: identity}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: sidecar}, spec: {selector: {app: hook}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: sidecar}
webhooks:
  - name: vault.hashicorp.com
    failurePolicy: Ignore
    clientConfig: {service: {name: hook, namespace: sidecar}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: sidecar}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: opt-in}, spec: {selector: {app: hook}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: opt-in}
webhooks:
  - name: namespace.sidecar-injector.istio.io
    failurePolicy: Ignore
    clientConfig: {service: {name: hook, namespace: opt-in}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: opt-in}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: alone}, spec: {selector: {app: hook}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: alone}
webhooks:
  - name: a.example.com
    failurePolicy: Ignore
    clientConfig: {service: {name: hook, namespace: alone}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: alone}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: validating}, spec: {selector: {app: hook}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: validating}
webhooks:
  - name: b.example.com
    failurePolicy: Ignore
    clientConfig: {service: {name: hook, namespace: validating}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: validating}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: other-kind}, spec: {selector: {app: hook}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: other-kind}
webhooks:
  - name: c.example.com
    failurePolicy: Ignore
    clientConfig: {service: {name: hook, namespace: other-kind}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: other-kind}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [services]}]
