# A pod that is deleted, dropped or preempted is graded like an evicted one.
nodes: [n1, n2]
nodeFields: {n1: {labels: {role: edge}}}
run:
  app/db: {on: [n1], kind: StatefulSet}
  app/web: {on: [n1, n1, n2]}
  app/pair: {on: [n1, n2], spec: {nodeSelector: {pool: removed}}}
  app/proxy: {on: [n1], kind: DaemonSet, spec: {nodeSelector: {role: edge}}}
  app/urgent: {on: [n1], requests: {cpu: '10'}, spec: {priorityClassName: high}, pod: {spec: {priority: 1000}}}
  infra/gate: {on: [n2], requests: {cpu: '10'}, service: {ports: [{port: 443}]}}
cases:
  the only pod is deleted:
    ask: [rollout-preflight, --with, 'kubectl delete pod db-0 -n app']
    verdict: at-risk
    exit: 1
    findings: [single-replica: at-risk]
    shows: [db has no Ready pod]
  one of three pods is deleted:
    ask: [rollout-preflight, --with, 'kubectl delete pod web-1-0 -n app']
    verdict: safe
    exit: 0
  one of two pods is deleted, and its replacement fits nowhere:
    ask: [rollout-preflight, --with, 'kubectl delete pod pair-1-0 -n app']
    verdict: at-risk
    exit: 1
    findings: [replacement-pending: at-risk]
  a DaemonSet loses its only node:
    ask: [rollout-preflight, --with, 'kubectl label node n1 role-']
    verdict: unsafe
    exit: 1
    findings: [single-replica: unsafe]
    shows: [proxy has no Ready pod]
  a surge pod preempts a webhook:
    ask: [rollout-preflight, --with, 'kubectl rollout restart deployment/urgent -n app']
    verdict: unsafe
    exit: 1
    findings: [webhook-unserved: unsafe]
    shows: [gate]
---
{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: gate}
webhooks:
  - name: gate.example.com
    clientConfig: {service: {namespace: infra, name: gate}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: app}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
