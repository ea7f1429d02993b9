nodes: [n1, n2, n3]
run:
  metrics/server: {on: [n1, n2], service: {ports: [{port: 443}]}}
  optional/injector: {on: [], service: {ports: [{port: 443}]}}
  stuck/checker: {on: [n1], waiting: CrashLoopBackOff, service: {ports: [{port: 443}]}}
  starting/linter: {on: [n1], unready: true, service: {ports: [{port: 443}]}}
cases:
  an APIService reports itself unavailable:
    ask: [placement, -n, metrics]
    verdict: at-risk
    exit: 0
    findings: [apiservice-down: at-risk]
    opens: [does not answer]
  a webhook that fails open is turned off:
    ask: [placement, -n, optional]
    verdict: safe
    exit: 0
    findings: [webhook-down: info]
  a webhook on other kinds is stuck:
    ask: [audit, -n, stuck]
    verdict: unsafe
    exit: 1
    findings: [webhook-down: unsafe]
  it is only at-risk while it starts:
    ask: [placement, -n, starting]
    verdict: at-risk
    exit: 0
    findings: [workload-down: at-risk, webhook-down: at-risk]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: injector}
webhooks:
  - name: inject.example.com
    failurePolicy: Ignore
    clientConfig: {service: {namespace: optional, name: injector}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: checker}
webhooks:
  - name: check.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: stuck, name: checker}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: linter}
webhooks:
  - name: lint.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: starting, name: linter}}
    rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.metrics.k8s.io}
spec: {group: metrics.k8s.io, version: v1beta1, service: {namespace: metrics, name: server}}
status: {conditions: [{type: Available, status: 'False', reason: FailedDiscoveryCheck, message: no response}]}
