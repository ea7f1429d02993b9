# n1 and n2 have the runtime handler nvidia, n3 and n6 do not, and n4, n5 and n7 list no handlers.
nodes: [n4, n5, n7]
run:
  listed/web: {on: [n1, n7], spec: {runtimeClassName: nvidia, nodeSelector: {kubernetes.io/hostname: n3}}}
  unlisted/web: {on: [n2, n7], spec: {runtimeClassName: nvidia, nodeSelector: {kubernetes.io/hostname: n4}}}
  proven/web: {on: [n3, n7], spec: {runtimeClassName: nvidia, nodeSelector: {kubernetes.io/hostname: n6}}}
  plain/web: {on: [n5, n7], spec: {nodeSelector: {kubernetes.io/hostname: n3}}}
cases:
  a node without the handler of the runtime class never starts the pod:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-not-running: at-risk]
    document:
      /findings/0/certainty: certain
      /findings/0/evidence/0: "n3: the container runtime there has no handler nvidia for RuntimeClass nvidia"
  a node that lists no handlers may have it:
    {ask: [n2], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running]}
  handler lists are ignored if the pod already runs on a node that does not list its handler:
    {ask: [n3], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running]}
  a pod without a RuntimeClass uses the default handler:
    {ask: [n5], verdict: safe, outcome: finishes, exit: 0, absent: [replacement-not-running]}
---
{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: nvidia}, handler: nvidia}
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {kubernetes.io/hostname: n1}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}], runtimeHandlers: [{name: ""}, {name: runc}, {name: nvidia}]}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {kubernetes.io/hostname: n2}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}], runtimeHandlers: [{name: ""}, {name: runc}, {name: nvidia}]}
---
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {kubernetes.io/hostname: n3}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}], runtimeHandlers: [{name: ""}, {name: runc}]}
---
apiVersion: v1
kind: Node
metadata: {name: n6, labels: {kubernetes.io/hostname: n6}}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}], runtimeHandlers: [{name: ""}, {name: runc}]}
