# The API server runs without --enable-aggregator-routing, so it calls the external name directly, and no drain affects that.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n1]}
  hooks/guard: {on: [n2]}
cases:
  a drain does not affect a webhook behind an ExternalName Service:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica], absent: [replacement-not-created, not-assessed]}
  a headless Service is never called:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica, webhook-unserved: info], absent: [not-assessed]}
---
apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver-n3
  namespace: kube-system
  labels: {component: kube-apiserver}
  annotations: {kubernetes.io/config.mirror: x}
  ownerReferences: [{apiVersion: v1, kind: Node, name: n3, controller: true}]
spec: {nodeName: n3, hostNetwork: true, containers: [{name: kube-apiserver, command: [kube-apiserver, --secure-port=6443]}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Service
metadata: {name: outside, namespace: hooks}
spec: {type: ExternalName, externalName: guard.example.com}
---
apiVersion: v1
kind: Service
metadata: {name: guard, namespace: hooks}
spec: {clusterIP: None, selector: {app: guard}, ports: [{port: 443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: outside}
webhooks:
  - name: outside.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: hooks, name: outside}}
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: guard.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: hooks, name: guard}}
    rules: [{operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments]}]
