nodes: [n1, n2]
run:
  app/hook: {on: [n1]}
cases:
  draining a node without webhook backends affects no webhook:
    ask: [n2]
    verdict: safe
    outcome: finishes
    exit: 0
    absent: [webhook-unserved, webhook-deadlock, not-assessed]
  a manually managed endpoint is lost with the pod that it references:
    ask: [n1]
    verdict: unsafe
    outcome: finishes
    exit: 1
    findings: [webhook-unserved: unsafe]
  the verdict is unknown without EndpointSlices:
    {ask: [n1], without: [EndpointSlice], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [endpointslices, app/written]}
  the verdict is unknown without Services:
    {ask: [n1], without: [Service], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [app/written]}
---
apiVersion: v1
kind: Service
metadata: {name: written, namespace: app}
spec: {ports: [{port: 443}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: written-1, namespace: app, labels: {kubernetes.io/service-name: written}}
addressType: IPv4
ports: [{port: 8443}]
endpoints: [{addresses: [10.0.0.1], nodeName: n1, targetRef: {kind: Pod, namespace: app, name: hook-1-0}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: written}
webhooks:
  - name: written.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: app, name: written}}
    rules: [{operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: by-address}
webhooks:
  - name: by-address.example.com
    failurePolicy: Fail
    clientConfig: {url: "https://127.0.0.1:9443/admit"}
    rules: [{operations: ["*"], apiGroups: ["*"], apiVersions: ["*"], resources: ["*/*"]}]
