# Details that a result includes or omits in addition to the verdict.
nodes: [n1, n2, n3, n4, n5, n6, n7, spare]
namespaces: [sys]
run:
  app/web: {on: [n1, spare]}
  app/broken: {on: [n2, spare], unready: true}
  app/slow: {on: [n3, n3, n3]}
  guard/hook: {on: [n4, spare]}
  app/tolerant: {on: [n5], spec: {tolerations: [{operator: Exists}]}}
cases:
  a DaemonSet pod and a completed Job pod do not affect the result:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, absent: [job-interrupted], document: {/after/nextNodeMayFollow: true}}
  the evidence says how many pods were Ready before the drain:
    {ask: [n2], verdict: safe, outcome: finishes, exit: 0, findings: [replica-never-ready], document: {/findings/0/evidence/0: 0 of 2 pods Ready}}
  a PDB allows the next eviction when the previous replacement is Ready:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0, absent: [single-replica], document: {/evictions/2/round: 3}}
  the finding says why a replacement may return to the drained node:
    ask: [n5]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{replacement-returns: at-risk}]
    document:
      /findings/0/message: 'tolerant may start on the drained node again, as it tolerates the cordon. It then stops with the machine'
  the verdict is unknown without PDBs:
    {ask: [n1], without: [PodDisruptionBudget], verdict: unknown, outcome: unknown, exit: 3, notAssessed: [poddisruptionbudgets]}
  the eviction of a completed pod does not depend on PDBs:
    {ask: [n6], without: [PodDisruptionBudget], verdict: safe, outcome: finishes, exit: 0, document: {/notAssessed: []}}
  a completed DaemonSet pod is recreated on the same node:
    {ask: [n7], verdict: safe, outcome: finishes, exit: 0, document: {/evictions/0/replacement/nodes: [n7]}}
  an eviction webhook stays available with one of its two pods:
    {ask: [n4], verdict: at-risk, outcome: hangs, exit: 1, document: {/drain/certainty: possible, /unserved: []}}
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
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: agent-7
  namespace: sys
  labels: {app: agent}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: agent, uid: '', controller: true}]
spec: {nodeName: n7, containers: [{name: main}]}
status: {phase: Succeeded}
---
{apiVersion: v1, kind: Pod, metadata: {name: done, namespace: sys}, spec: {nodeName: n6, containers: [{name: main}]}, status: {phase: Succeeded}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: train, namespace: app}
spec: {template: {spec: {containers: [{name: main}]}}}
status: {succeeded: 1, conditions: [{type: Complete, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata: {name: train-1, namespace: app, ownerReferences: [{apiVersion: batch/v1, kind: Job, name: train, uid: '', controller: true}]}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Succeeded}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: slow, namespace: app}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: slow}}}
status: {disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3}
---
{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: guard}, spec: {selector: {app: hook}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: hook}
webhooks:
  - name: hook.example.com
    failurePolicy: Fail
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: guard}}
    clientConfig: {service: {namespace: guard, name: hook}}
    rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods/eviction]}]
