nodes: [n1, n2, n3]
run:
  app/web: {on: [n1, n2], unready: true}
  hooks/policy: {on: [n1, n2], unready: true, service: {ports: [{port: 443}]}}
cases:
  a PDB holds pods that may be stuck:
    ask: [pdb, -n, app]
    verdict: at-risk
    exit: 0
    findings: [pdb-holds-pods: at-risk]
  the audit names their outage:
    ask: [audit, -n, hooks]
    verdict: at-risk
    exit: 1
    findings: [workload-down: at-risk]
  a webhook is down while its pods start:
    ask: [placement, -n, hooks]
    verdict: at-risk
    exit: 0
    findings: [webhook-down: at-risk]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: app}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {expectedPods: 2, currentHealthy: 0, desiredHealthy: 1, disruptionsAllowed: 0}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: policy}
webhooks:
  - name: policy.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: hooks, name: policy, port: 443}}
    objectSelector: {matchLabels: {checked: 'true'}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
