# Pods that stay Terminating. kubectl can skip waiting for them.
nodes: [n1, n2, n3]
run:
  app/web: {on: [n4, n1]}
  held/api: {on: [n1], pod: {metadata: {finalizers: [example.com/keep]}}}
cases:
  the plan skips waiting for the pods of an unreachable node:
    ask: [n4]
    verdict: unsafe
    outcome: hangs
    exit: 1
    document:
      /ways/0/drainCommand: kubectl drain n4 --ignore-daemonsets --delete-emptydir-data --skip-wait-for-delete-timeout=60
      /ways/0/outcome: finishes
      /ways/0/certainty: certain
  the plan skips waiting for a pod with an unknown finalizer:
    ask: [n1, --pod-selector, app=api]
    verdict: at-risk
    outcome: hangs
    exit: 1
    document:
      /ways/0/outcome: finishes
      /ways/0/certainty: certain
---
apiVersion: v1
kind: Node
metadata: {name: n4, labels: {kubernetes.io/hostname: n4}}
spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}, conditions: [{type: Ready, status: Unknown}]}
