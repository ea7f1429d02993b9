# Pods that stay on the drained node or serve from it, and replacements that need the uncordon.
nodes: [n1, n2, n4, n5, n6]
namespaces: [sys]
run:
  app/web: {on: [n1, n2]}
  app/plain: {on: [n4, n4, n2], spec: {nodeSelector: {none: here}}}
  app/home: {on: [n5], spec: {nodeSelector: {kubernetes.io/hostname: n5}}}
  app/gated: {on: [n6], spec: {schedulingGates: [{name: example.com/gate}], nodeSelector: {none: here}}}
  app/open: {on: [n6], spec: {schedulingGates: [{name: example.com/gate}]}}
cases:
  a pod of a DaemonSet stays:
    {ask: [n1], verdict: safe, outcome: finishes, exit: 0, document: {/drain/perNode/0/certainty: certain, /evictions/0/round: 1, /evictions/1/round: null}}
  an empty node is safe even if webhooks were not read:
    {ask: [n3], without: [ValidatingWebhookConfiguration, APIService, CustomResourceDefinition], verdict: safe, outcome: finishes, exit: 0}
  the fix is the selector if it matches no node:
    ask: [n4]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [{replacement-pending: at-risk}]
    document:
      /findings/0/remedy/text: correct the node selector or affinity of plain, or restore that label on n2 and n4
  the fix is the uncordon if the replacement fits only on the drained node:
    {ask: [n5], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-pending: unsafe], document: {/findings/0/remedy/command: kubectl uncordon n5}}
  a gated replacement is unsafe if it fits on no node, and at-risk otherwise:
    {ask: [n6], verdict: unsafe, outcome: finishes, exit: 1, findings: [replacement-gated: unsafe, replacement-gated: at-risk]}
  each StatefulSet pod is pinned by its own claim:
    {ask: [n8], verdict: at-risk, outcome: finishes, exit: 1, findings: [volume-pinned: at-risk]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3}}
spec: {taints: [{key: other, effect: NoSchedule}]}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Node
metadata: {name: n8, labels: {kubernetes.io/hostname: n8}}
spec: {taints: [{key: other, effect: NoSchedule}]}
status: {allocatable: {cpu: '16', memory: 64Gi, pods: '110'}, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: s, namespace: app}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: s}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}]
  template: {metadata: {labels: {app: s}}, spec: {containers: [{name: main}]}}
---
apiVersion: v1
kind: Pod
metadata:
  name: s-0
  namespace: app
  labels: {app: s}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: s, uid: '', controller: true}]
spec: {nodeName: n8, containers: [{name: main}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-s-0}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: s-1
  namespace: app
  labels: {app: s}
  ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: s, uid: '', controller: true}]
spec: {nodeName: n8, containers: [{name: main}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-s-1}}]}
status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-s-0, namespace: app}, spec: {accessModes: [ReadWriteOnce], volumeName: v0, storageClassName: local}, status: {phase: Bound}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-s-1, namespace: app}, spec: {accessModes: [ReadWriteOnce], volumeName: v1, storageClassName: local}, status: {phase: Bound}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: v0}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: local
  capacity: {storage: 1Gi}
  local: {path: /d}
  claimRef: {name: data-s-0, namespace: app}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n2]}]}]}}
status: {phase: Bound}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: v1}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: local
  capacity: {storage: 1Gi}
  local: {path: /d}
  claimRef: {name: data-s-1, namespace: app}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n8]}]}]}}
status: {phase: Bound}
---
{apiVersion: v1, kind: Service, metadata: {name: plain, namespace: app}, spec: {selector: {app: plain}, ports: [{port: 80}]}}
---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: d, namespace: sys}, spec: {selector: {matchLabels: {app: d}}, template: {metadata: {labels: {app: d}}, spec: {containers: [{name: main}]}}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: d-1
  namespace: sys
  labels: {app: d}
  ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: d, uid: '', controller: true}]
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, podIP: 10.9.9.9, conditions: [{type: Ready, status: 'True'}]}
---
{apiVersion: v1, kind: Service, metadata: {name: d, namespace: sys}, spec: {selector: {app: d}, ports: [{port: 443}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: d}
webhooks:
  - name: d.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: sys, name: d}}
    rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}]
