# A webhook for certificates, whose Service was not captured. No pod depends on it.
nodes: [n1, n2]
run:
  certs/hook: {on: [n1, n2]}
  app/web: {on: [n1, n2]}
cases:
  a webhook for other kinds does not need Services or EndpointSlices to be read:
    {ask: [n1], without: [Service, EndpointSlice], verdict: safe, exit: 0, outcome: finishes, absent: [not-assessed]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: certs}
webhooks:
  - name: hook.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: certs, name: hook}}
    rules: [{operations: [CREATE, UPDATE], apiGroups: [certs.example.com], apiVersions: [v1], resources: [certificates]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: none}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: certificates.certs.example.com}
