# The last backend of a webhook may stop before or after the other pods of its round are deleted.
nodes: [n1, n2]
run:
  app/hook: {on: [n1]}
cases:
  the webhook may still admit a StatefulSet pod that is recreated after the old one is deleted:
    ask: [n1]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: unsafe, replacement-not-created: at-risk]
    document:
      /evictions/0/pod: db-0
      /evictions/0/replacement/outcome: not-created
      /evictions/0/replacement/certainty: possible
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: app}
spec: {replicas: 1, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: db-0
  namespace: app
  labels: {app: db}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: '', controller: true}]
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: written, namespace: app}
spec: {ports: [{port: 443}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: written-1, namespace: app, labels: {kubernetes.io/service-name: written}}
addressType: IPv4
ports: [{port: 8443}]
endpoints: [{addresses: [10.0.0.1], nodeName: n1, targetRef: {kind: Pod, namespace: app, name: hook-1-0}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: written}
webhooks:
  - name: written.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: app, name: written}}
    objectSelector: {matchLabels: {app: db}}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
