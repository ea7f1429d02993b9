# Services that share a namespace or a name, or have several ports, are distinguished.
nodes: [n1, n2, n3, n4]
run:
  sys/a: {on: [n1]}
  sys/b: {on: [n2]}
  other/a: {on: [n4]}
  app/web: {on: [n1, n2, n3]}
cases:
  only the webhooks of the drained Service become unavailable:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{webhook-unserved: at-risk}]
    absent: [conversion-webhook-unserved]
    document: {/unserved/0/name: a, /unserved/0/service: sys/a, /unserved/1/service: sys/a, /unserved/1/until: already}
  draining the second Service affects its admission and conversion webhooks:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [webhook-unserved: at-risk, conversion-webhook-unserved: at-risk]}
  a Service of the same name in another namespace is separate:
    {ask: [n4], verdict: at-risk, outcome: finishes, exit: 1, findings: [webhook-unserved: at-risk, webhook-unserved: info], absent: [conversion-webhook-unserved]}
---
{apiVersion: v1, kind: Service, metadata: {name: a, namespace: sys}, spec: {selector: {app: a}, ports: [{port: 443}, {port: 444}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: b, namespace: sys}, spec: {selector: {app: b}, ports: [{port: 443}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: a}, webhooks: [{name: a.example.com, failurePolicy: Fail, clientConfig: {service: {namespace: sys, name: a, port: 443}}, rules: [{operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments]}]},
  {name: a2.example.com, failurePolicy: Fail, clientConfig: {service: {namespace: sys, name: a, port: 9}}, rules: [{operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [statefulsets]}]}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: b}
webhooks:
  - name: b.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: sys, name: b, port: 443}}
    rules: [{operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [daemonsets]}]
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.example.com}
spec:
  group: example.com
  names: {kind: Thing, plural: things}
  conversion: {strategy: Webhook, webhook: {clientConfig: {service: {namespace: sys, name: b, port: 443}}}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: others.example.com}
spec:
  group: example.com
  names: {kind: Other, plural: others}
  conversion: {strategy: None, webhook: {clientConfig: {service: {namespace: sys, name: a, port: 443}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: a, namespace: other}, spec: {selector: {app: a}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: z}
webhooks:
  - name: z.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: other, name: a, port: 443}}
    rules: [{operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [replicasets]}]
