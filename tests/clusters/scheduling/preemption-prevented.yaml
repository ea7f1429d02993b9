# Preemption that is prevented, delayed or uncertain.
nodes: [n1, n2, n3, n4, n5, away]
namespaces: [sys, guarded]
run:
  app/returns: {on: [n1], spec: {priority: 1000, nodeSelector: {kubernetes.io/hostname: n1}, tolerations: [{operator: Exists}], containers: [{name: main, resources: {requests: {cpu: "10"}}}]}}
  app/polite: {on: [n2], spec: {priority: 1000, nodeSelector: {for: polite}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}, pod: {spec: {preemptionPolicy: Never}}}
  app/strong: {on: [n3], spec: {priority: 1000, nodeSelector: {for: strong}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  app/patient: {on: [n4], spec: {priority: 1000, nodeSelector: {for: patient}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  app/heir: {on: [n5], spec: {priority: 1000, nodeSelector: {for: heir}, containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  kept/weak: {on: [heir], spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}, pod: {metadata: {finalizers: [example.com/hold]}}}
  app/weak: {on: [polite], spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  guarded/weak: {on: [strong], spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
  held/weak: {on: [patient], spec: {containers: [{name: main, resources: {requests: {cpu: "1"}}}]}}
cases:
  the verdict is unknown if a replacement could preempt a pod on the drained node:
    {ask: [n1], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [pods of a lower priority on a drained node]}
  a pod with preemptionPolicy Never does not preempt:
    {ask: [n2], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe], absent: [replacement-preempts]}
  a pod is not preempted if a webhook rejects its deletion:
    {ask: [n3], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe], absent: [replacement-preempts]}
  the replacement stays Pending while its victim on an unreachable node cannot stop:
    {ask: [n4], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: at-risk, replacement-preempts: unsafe]}
  the replacement is scheduled when its victim has stopped, even if a finalizer remains:
    {ask: [n5], verdict: at-risk, outcome: finishes, exit: 1, absent: [replacement-pending], document: {/evictions/0/replacement/outcome: lands}}
---
apiVersion: v1
kind: Node
metadata: {name: heir, labels: {kubernetes.io/hostname: heir, for: heir}}
status: {allocatable: {cpu: '1', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: polite, labels: {kubernetes.io/hostname: polite, for: polite}}
status: {allocatable: {cpu: '1', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: strong, labels: {kubernetes.io/hostname: strong, for: strong}}
status: {allocatable: {cpu: '1', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: patient, labels: {kubernetes.io/hostname: patient, for: patient}}
status: {allocatable: {cpu: '1', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: Unknown}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: sys}
spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: main}]}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: agent-1
  namespace: sys
  labels: {app: agent}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: agent, uid: '', controller: true}]
spec: {nodeName: n1, containers: [{name: main, resources: {requests: {cpu: '8'}}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: Service, metadata: {name: none, namespace: guarded}, spec: {selector: {app: none}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: none}
webhooks:
  - name: none.example.com
    failurePolicy: Fail
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: guarded}}
    clientConfig: {service: {namespace: guarded, name: none}}
    rules: [{operations: [DELETE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
