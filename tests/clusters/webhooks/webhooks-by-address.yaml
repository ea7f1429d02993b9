# Webhooks that are called by URL, with the address of a node, of a pod, or of neither.
nodes: [spare]
run:
  app/web: {on: [hit, other, port, pod, spare]}
  sys/hit: {on: [hit], spec: {hostNetwork: true, containers: [{name: main, ports: [{containerPort: 9443}]}]}}
  sys/other: {on: [other], spec: {hostNetwork: true, containers: [{name: main, ports: [{containerPort: 9443}]}]}}
  sys/port: {on: [port], spec: {hostNetwork: true, containers: [{name: main, ports: [{containerPort: 9443}]}]}}
  sys/pod: {on: [pod], pod: {status: {podIP: 198.51.100.1}}}
  sys/unready: {on: [spare], unready: true, pod: {status: {podIP: 198.51.100.2}}}
cases:
  a hostNetwork pod serves a webhook at the address of its node:
    {ask: [hit], verdict: unsafe, outcome: finishes, exit: 1, findings: [webhook-unserved: unsafe], document: {/unserved/0/name: at-node, /unserved/0/until: never}}
  a hostNetwork pod does not serve a webhook at the address of another node:
    {ask: [other], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [webhook-unserved]}
  a hostNetwork pod does not serve a webhook at another port:
    {ask: [port], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], absent: [webhook-unserved]}
  a pod serves a webhook at its pod IP:
    {ask: [pod], verdict: unsafe, outcome: finishes, exit: 1, findings: [webhook-unserved: unsafe]}
  an unready pod serves no webhook:
    {ask: [spare], verdict: safe, outcome: finishes, exit: 0, absent: [webhook-unserved]}
---
apiVersion: v1
kind: Node
metadata: {name: hit}
status:
  addresses: [{type: InternalIP, address: 192.0.2.1}]
  allocatable: {cpu: '16', memory: 64Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
---
apiVersion: v1
kind: Node
metadata: {name: other}
status:
  addresses: [{type: InternalIP, address: 192.0.2.2}]
  allocatable: {cpu: '16', memory: 64Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
---
apiVersion: v1
kind: Node
metadata: {name: port}
status:
  addresses: [{type: InternalIP, address: 192.0.2.3}]
  allocatable: {cpu: '16', memory: 64Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
---
apiVersion: v1
kind: Node
metadata: {name: pod}
status:
  addresses: [{type: InternalIP, address: 192.0.2.4}]
  allocatable: {cpu: '16', memory: 64Gi, pods: '110'}
  conditions: [{type: Ready, status: 'True'}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: at-node}
webhooks:
  - name: node.example.com
    failurePolicy: Fail
    clientConfig: {url: 'https://192.0.2.1:9443/admit'}
    rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: at-port}
webhooks:
  - name: port.example.com
    failurePolicy: Fail
    clientConfig: {url: 'https://192.0.2.3:8443/admit'}
    rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: at-pod}
webhooks:
  - name: pod.example.com
    failurePolicy: Fail
    clientConfig: {url: 'https://198.51.100.1/admit'}
    rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: at-unready}
webhooks:
  - name: unready.example.com
    failurePolicy: Fail
    clientConfig: {url: 'https://198.51.100.2/admit'}
    rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
