nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
nodeFields:
  n3:
    object:
      spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
      status: {conditions: [{type: Ready, status: Unknown}]}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2, n3]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    service: {ports: [{port: 443}]}
  shop/web: {on: [n1, n2]}
cases:
  verify names the node:
    ask: [verify]
    verdict: at-risk
    exit: 1
    findings: [node-not-ready: at-risk]
    opens: [n3 is NotReady]
    shows: [bring n3 back]
  a node without covered pods is a note:
    ask: [placement, -n, shop]
    verdict: safe
    exit: 0
    findings: [node-not-ready: info]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack-system}
spec: {holderIdentity: 'gpustack-operator-worker-1-0_1', leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:58Z'}
