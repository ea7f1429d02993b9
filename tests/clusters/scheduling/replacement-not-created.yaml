# Replacements that the API server rejects: one of a pod that was not Ready, and one that would crash-loop if it were created.
nodes: [n1, n2, n3]
namespaces: [guarded]
run:
  app/starting: {on: [n3], unready: true}
  hook/hook: {on: [n2], spec: {nodeSelector: {kubernetes.io/hostname: n2}, containers: [{name: main, ports: [{containerPort: 9443}]}]}}
  guarded/driver:
    on: [n1, n2]
    spec:
      hostNetwork: true
      affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1, n2]}]}]}}}
      containers: [{name: driver, livenessProbe: {httpGet: {port: 29652}}}]
cases:
  a rejected replacement of an unready pod is at-risk:
    {ask: [n3, -n, app], verdict: at-risk, outcome: finishes, exit: 1, findings: [replacement-not-created: at-risk]}
  the worse of a replacement's possible outcomes is reported:
    ask: [n2, -n, guarded]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [host-port-collision, replacement-not-created]
    document: {/evictions/0/pod: driver-1-1, /evictions/0/replacement/outcome: crash-loops, /evictions/0/replacement/certainty: possible}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: few, namespace: app}, spec: {hard: {pods: "0"}}, status: {hard: {pods: "0"}, used: {pods: "1"}}}
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: hook}, spec: {selector: {app: hook}, clusterIP: 10.1.0.1, ports: [{port: 443, targetPort: 9443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: hook}
webhooks:
  - name: hook.example.com
    failurePolicy: Fail
    clientConfig: {service: {name: hook, namespace: hook}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods], scope: "*"}]
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: guarded}}
