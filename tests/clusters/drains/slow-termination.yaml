# How pods terminate, and how long kubectl waits for them.
nodes: [n1, n2, n3, n4, spare]
run:
  ends/hook: {on: [n1]}
  ends/web: {on: [n1]}
  slow/web: {on: [n2, n2], spec: {terminationGracePeriodSeconds: 30}, pod: {metadata: {finalizers: [example.com/hold]}}}
cases:
  a webhook on pod status blocks the termination of its own pod:
    ask: [n1]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document: {/evictions/0/pod: hook-1-0, /evictions/0/action: stuck, /evictions/0/certainty: certain, /evictions/1/pod: web-1-0, /evictions/1/action: stuck, /evictions/1/certainty: possible}
  the timeout expires before kubectl skips a Terminating pod of the second round:
    {ask: [n2, --skip-wait-for-delete-timeout=10, --timeout=45s], verdict: at-risk, outcome: hangs, exit: 1, findings: [finalizer-holds-pod: at-risk]}
  with one more second of timeout, kubectl skips the pod and finishes:
    {ask: [n2, --skip-wait-for-delete-timeout=10, --timeout=46s], verdict: at-risk, outcome: finishes, exit: 1, findings: [finalizer-holds-pod: at-risk]}
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: ends}, spec: {selector: {app: hook}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: hook}
webhooks:
  - name: hook.example.com
    failurePolicy: Fail
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ends}}
    clientConfig: {service: {namespace: ends, name: hook}}
    rules: [{operations: [UPDATE], apiGroups: [''], apiVersions: [v1], resources: [pods/status]}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: slow}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
status: {disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2}
