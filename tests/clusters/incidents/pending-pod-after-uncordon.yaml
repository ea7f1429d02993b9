# A Pending pod may take the capacity that the drain frees, so evicted pods may not return after the uncordon.
nodes: [n1, n2]
run:
  app/web: {on: [n1, n2], spec: {containers: [{name: main, resources: {requests: {cpu: "10"}}}]}}
  tenant/urgent: {on: [n1, n2], spec: {priority: 1000, preemptionPolicy: Never, containers: [{name: main, resources: {requests: {cpu: "4"}}}]}}
cases:
  a Pending pod may displace an evicted pod, but not one of a higher priority:
    ask: [n1]
    verdict: at-risk
    outcome: finishes
    exit: 1
    findings: [replacement-pending: at-risk]
    document:
      /findings/0/message: "web runs 1 of 2 replicas until you uncordon n1, or even longer"
      /findings/0/evidence/1: app/queued is Pending, and it may take its place
      /losses/0/afterUncordon: {least: 1, most: 2}
      /losses/1/afterUncordon: {least: 2, most: 2}
---
apiVersion: v1
kind: Pod
metadata: {name: queued, namespace: app}
spec: {containers: [{name: main, resources: {requests: {cpu: "10"}}}]}
status: {phase: Pending}
