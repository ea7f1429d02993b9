# Requests of a drain that call an unavailable webhook.
nodes: [n1, n2, n3, n4, n5, n6, n7, n8, n9, spare]
namespaces: [out]
run:
  slices/hook: {on: [n1]}
  costs/web: {on: [n2, spare]}
  costs/free: {on: [n3], pod: {status: {phase: Pending}}}
  ends/web: {on: [n5, spare]}
  app/web: {on: [spare]}
  maybe/web: {on: [n7, spare]}
  endpoints/web: {on: [n8, spare]}
  plain/web: {on: [n4, spare]}
cases:
  a webhook on EndpointSlices is unsafe if its own pod is evicted:
    {ask: [n1], verdict: unsafe, outcome: finishes, exit: 1, findings: [webhook-unserved: unsafe, single-replica: at-risk]}
  a webhook on PDB status fails an eviction that updates the PDB:
    {ask: [n2], verdict: unsafe, outcome: fails, exit: 1, findings: [webhook-blocks-eviction: unsafe]}
  a webhook on PDB status does not affect the eviction of a Pending pod:
    {ask: [n3], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk]}
  a webhook on nodes rejects the cordon:
    {ask: [labelled], verdict: at-risk, outcome: finishes, exit: 1, findings: [webhook-blocks-eviction: at-risk]}
  a webhook on nodes does not affect a node that it does not select:
    {ask: [n4], verdict: safe, outcome: finishes, exit: 0}
  a webhook on pod status blocks the termination of a pod:
    {ask: [n5], verdict: unsafe, outcome: hangs, exit: 1, findings: [webhook-blocks-eviction: unsafe]}
  a webhook on pod status does not affect a deletion without a grace period:
    {ask: [n5, --disable-eviction, --grace-period=0], verdict: safe, outcome: finishes, exit: 0}
  a webhook on pod status blocks a graceful deletion:
    {ask: [n5, --disable-eviction], verdict: unsafe, outcome: hangs, exit: 1, findings: [webhook-blocks-eviction: unsafe]}
  a webhook on pod status does not affect a completed pod:
    {ask: [n9, --force], verdict: safe, outcome: finishes, exit: 0}
  the verdict is unknown for a webhook with matchConditions and no Service:
    {ask: [n7], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [whether webhook maybe.example.com is called for the pods of the drain]}
  a webhook with a manually managed EndpointSlice stays available:
    {ask: [n8], verdict: safe, outcome: finishes, exit: 0}
---
apiVersion: v1
kind: Node
metadata: {name: labelled, labels: {kubernetes.io/hostname: labelled, guarded: this}}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: alone
  namespace: app
  labels: {app: web}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: '', controller: true}]
spec: {nodeName: labelled, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: Pod, metadata: {name: done, namespace: ends}, spec: {nodeName: n9, containers: [{name: main}]}, status: {phase: Succeeded}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: all, namespace: costs}
spec: {minAvailable: 1, selector: {}}
status: {observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 3}
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: slices}, spec: {selector: {app: hook}, ports: [{port: 443}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: none, namespace: out}, spec: {selector: {app: none}, ports: [{port: 443}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: written, namespace: endpoints}, spec: {ports: [{port: 443}]}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: written-1, namespace: endpoints, labels: {kubernetes.io/service-name: written}}
addressType: IPv4
ports: [{port: 443, name: ''}]
endpoints:
  - {addresses: [10.0.0.2], nodeName: spare, conditions: {ready: true}, targetRef: {kind: Pod, name: web-1-1, namespace: endpoints}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: all}, webhooks: [
  {name: slices.example.com, failurePolicy: Fail, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: slices}}, clientConfig: {service: {namespace: slices, name: hook}}, rules: [{operations: [UPDATE], apiGroups: [discovery.k8s.io], apiVersions: [v1], resources: [endpointslices]}]},
  {name: costs.example.com, failurePolicy: Fail, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: costs}}, clientConfig: {service: {namespace: out, name: none}}, rules: [{operations: [UPDATE], apiGroups: [policy], apiVersions: [v1], resources: [poddisruptionbudgets/status]}]},
  {name: cordon.example.com, failurePolicy: Fail, namespaceSelector: {matchLabels: {none: such}}, objectSelector: {matchLabels: {guarded: this}}, clientConfig: {service: {namespace: out, name: none}}, rules: [{operations: [UPDATE], apiGroups: [""], apiVersions: [v1], resources: [nodes]}]},
  {name: ends.example.com, failurePolicy: Fail, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ends}}, clientConfig: {service: {namespace: out, name: none}}, rules: [{operations: [UPDATE], apiGroups: [""], apiVersions: [v1], resources: [pods/status]}]},
  {name: maybe.example.com, failurePolicy: Fail, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: maybe}}, matchConditions: [{name: x, expression: object.x}], clientConfig: {service: {namespace: out, name: missing}}, rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]},
  {name: endpoints.example.com, failurePolicy: Fail, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: endpoints}}, clientConfig: {service: {namespace: endpoints, name: written}}, rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}]}
