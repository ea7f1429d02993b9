# n3 has just become unreachable. Its pods serve nothing, but the node controller has not yet marked them as not Ready.
nodes: [n1, n2, n3]
namespaces: [shop]
run:
  guard/policy: {on: [n1, n3]}
  steady/policy: {on: [n1, n2]}
  app/web: {on: [n1, n3]}
cases:
  a webhook is unavailable if its other backend is on an unreachable node:
    ask: [n1]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: unsafe, single-replica]
    document: {/unserved/0/name: silent, /unserved/1/service: guard/policy, /unserved/2: null}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3}}
spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: Unknown}]}
---
{apiVersion: v1, kind: Service, metadata: {name: policy, namespace: guard}, spec: {selector: {app: policy}, ports: [{port: 443}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: policy, namespace: steady}, spec: {selector: {app: policy}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: silent}
webhooks:
  - name: silent.example.com
    failurePolicy: Fail
    clientConfig: {service: {name: policy, namespace: guard}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: steady}
webhooks:
  - name: steady.example.com
    failurePolicy: Fail
    clientConfig: {service: {name: policy, namespace: steady}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
