nodes: [free, expired, scaled-down, down]
run:
  app/notebook: {on: [expired], pod: {metadata: {annotations: {karpenter.sh/do-not-disrupt: "true"}}}}
  app/web: {on: [free, scaled-down]}
cases:
  Karpenter waits for a do-not-disrupt pod, and the plan deletes it:
    ask: [stuck]
    verdict: unsafe
    exit: 0
    findings: [pod-awaited: unsafe]
    absent: [node-forgotten]
    document:
      /nodes/0/node: expired
      /nodes/0/state: stuck
      /nodes/0/by: karpenter
      /nodes/0/since: "2026-01-03T00:00:00Z"
      /nodes/0/ways/0/before: [kubectl delete pod notebook-1-0 -n app]
      /nodes/0/ways/0/after: []
      /nodes/1/node: scaled-down
      /nodes/1/state: broken-off
      /nodes/1/by: cluster-autoscaler
      /nodes/1/since: "2026-01-01T00:00:00Z"
      /nodes/2/node: down
      /nodes/2/state: drained
---
apiVersion: v1
kind: Node
metadata: {name: expired, labels: {kubernetes.io/hostname: expired}, deletionTimestamp: "2026-01-03T00:00:00Z"}
spec: {taints: [{key: karpenter.sh/disrupted, effect: NoSchedule}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: scaled-down, labels: {kubernetes.io/hostname: scaled-down}}
spec: {unschedulable: true, taints: [{key: ToBeDeletedByClusterAutoscaler, value: "1767225600", effect: NoSchedule}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: v1
kind: Node
metadata: {name: down, labels: {kubernetes.io/hostname: down}}
spec: {unschedulable: true}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: "False"}]}
