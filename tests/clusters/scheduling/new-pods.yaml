# Which obstacles a new pod meets depends on why it is created.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2]}
  app/single: {on: [n2], object: {spec: {strategy: {type: Recreate}}}}
  infra/gate: {on: [], service: {ports: [{port: 443}]}}
  keys/vault:
    on: [n3]
    kind: StatefulSet
    hashed: true
    object:
      spec:
        updateStrategy: {type: OnDelete}
        template: {spec: {containers: [{name: main, readinessProbe: {tcpSocket: {port: api}}}]}}
      status: {updateRevision: vault-2}
cases:
  a rollout needs a new ReplicaSet:
    ask: [rollout-preflight, deployment/web, -n, app]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls: unsafe]
    shows: [has to admit its revision]
    document: {/rollouts/0/lowest: 2}
  Recreate stops the old pods before it needs one:
    ask: [rollout-preflight, deployment/single, -n, app]
    verdict: unsafe
    exit: 1
    findings: [rollout-stalls: unsafe]
    document: {/rollouts/0/after/most: 0}
  a replacement needs none:
    ask: [n1]
    verdict: safe
    outcome: finishes
    exit: 0
  a replacement gets a template that is never Ready:
    ask: [n3]
    verdict: unsafe
    outcome: finishes
    exit: 1
    document: {/losses/0/after/most: 0}
    shows: [names port api]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: gate}
webhooks:
  - name: gate.example.com
    clientConfig: {service: {namespace: infra, name: gate}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: app}}
    rules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [replicasets]}]
