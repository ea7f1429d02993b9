# The worker requests no resources. Its own anti-affinity keeps a second replica off the only rack.
nodes: [n1, n2]
run:
  gpustack-system/worker:
    on: [n1]
    labels: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator, app.kubernetes.io/name: worker}
    spec:
      containers: [{name: main, readinessProbe: {httpGet: {port: 31443}}}]
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack, labelSelector: {matchLabels: {app: worker}}}]}}
cases:
  the advice does not blame capacity:
    ask: [placement]
    verdict: unsafe
    exit: 0
    document: {/findings/1/remedy/text: "add a node that can run a second replica, then scale it up"}
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1, rack: r1}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2, rack: r1}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
