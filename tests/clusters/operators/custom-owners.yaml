nodes: [n1, n2, n3]
namespaces: [free, bound, behind]
cases:
  the unknown replacement of a custom resource's pod is no gap if nothing depends on it:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, absent: [not-assessed], document: {/evictions/0/replacement/outcome: unknown}}
  the headline says that a drain that waits for an operator may hang:
    ask: [n1, n2]
    verdict: at-risk
    outcome: finishes
    exit: 1
    document: {/headline/text: "Draining n1 and n2 may hang: an eviction waits until an operator allows it. If n1 and n2 are drained, Ring free loses its last Ready pod. Its controller may not recreate it. It has one replica, on n1."}
  an operator may unblock an exhausted PDB over its pods:
    {ask: [n2], verdict: at-risk, outcome: finishes, exit: 1, findings: [single-replica: at-risk], document: {/drain/certainty: possible}}
  the verdict is unknown if only a custom resource's pod serves a webhook:
    {ask: [n3], verdict: unknown, outcome: finishes, exit: 3, notAssessed: [Ring hook]}
---
apiVersion: v1
kind: Pod
metadata: {name: free-0, namespace: free, ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: free, controller: true}]}
spec: {nodeName: n1, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: ring-0, namespace: bound, labels: {app: ring}, ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: ring, controller: true}]}
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: ring-1, namespace: bound, labels: {app: ring}, ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: ring, controller: true}]}
spec: {nodeName: n2, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ring, namespace: bound}
spec: {minAvailable: 1, selector: {matchLabels: {app: ring}}}
---
apiVersion: v1
kind: Pod
metadata: {name: hook-0, namespace: behind, labels: {app: hook}, ownerReferences: [{apiVersion: example.com/v1, kind: Ring, name: hook, controller: true}]}
spec: {nodeName: n3, containers: [{name: main}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Service
metadata: {name: hook, namespace: behind}
spec: {selector: {app: hook}, ports: [{port: 443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: hook}
webhooks:
  - name: hook.example.com
    failurePolicy: Fail
    clientConfig: {service: {namespace: behind, name: hook}}
    rules: [{operations: [CREATE], apiGroups: [apps], apiVersions: [v1], resources: [deployments]}]
