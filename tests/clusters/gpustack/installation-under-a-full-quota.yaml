# GPUStack's HA installation, with a quota that its 26 pods use up.
nodes: []
recording: ha-four-nodes
cases:
  verify reports a rollout that the quota stalls:
    ask: [verify]
    verdict: at-risk
    exit: 1
    findings: [rollout-stalls: at-risk]
    shows: [a new pod exceeds quota pods, raise quota pods to pods=27, kubectl patch resourcequota pods]
    hides: [maxSurge]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: pods, namespace: gpustack-system}
spec: {hard: {pods: "26"}}
status: {hard: {pods: "26"}, used: {pods: "26"}}
