# A webhook has no pod, and the probe of its template names a port that it lacks.
nodes: [n1, n2]
nodeFields: {n2: {labels: {pool: infra}}}
run:
  app/web: {on: [n1, n2]}
  infra/gate:
    on: []
    spec: {nodeSelector: {pool: infra}}
    container: {readinessProbe: {tcpSocket: {port: https}}}
    service: {ports: [{port: 443}]}
cases:
  an assumed scale-up does not bring it back:
    ask: [n1, --with, kubectl scale deployment/gate -n infra --replicas=1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-created]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: gate}
webhooks:
  - name: gate.example.com
    clientConfig: {service: {namespace: infra, name: gate}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: app}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
