# pg makes the drain and the failure of n1 unsafe. The only pod of web is there, too, and a webhook must admit its
# replacement. A pod without a controller makes kubectl refuse to drain n4.
nodes: [n1, n2, n3, n4]
run:
  db/pg: {on: [n1], kind: StatefulSet, spec: {nodeSelector: {kubernetes.io/hostname: n1}}, budget: {minAvailable: 1}}
  shop/web: {on: [n1]}
  policy/guard: {on: [n2, n3], service: {ports: [{port: 443}]}}
  logs/agent: {on: [n1, n2, n3, n4], kind: DaemonSet}
  team/api: {on: [n4]}
  tools/shell: {on: [n4], kind: Pod}
cases:
  a gap counts for a workload although another makes the event unsafe:
    ask: [audit, -n, shop]
    without: [Service]
    verdict: unknown
    exit: 3
    notAssessed: [services]
    document: {/workloads/0/drain: unknown, /workloads/0/rollout: unknown, /workloads/0/nodeFailure: unknown}
    hides: [SAFE, is at risk]
  a DaemonSet does not inherit the gaps of its nodes:
    {ask: [audit, -n, logs], without: [PodDisruptionBudget], verdict: safe, exit: 0}
  a refused drain counts for the other workloads of the node:
    {ask: [audit, -n, team], verdict: unsafe, exit: 1, document: {/workloads/0/drain: unsafe}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: policy, name: guard}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
