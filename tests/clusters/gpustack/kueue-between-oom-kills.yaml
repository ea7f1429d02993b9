# Both of Kueue's pods are Ready at this moment.
nodes: [n1, n2, n3]
allNodes: {object: {status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    budget: {maxUnavailable: 1}
    service: {ports: [{port: 443}]}
  gpustack-system/kueue-controller-manager:
    on: [n1, n2]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    budget: {maxUnavailable: 1}
    service: {ports: [{port: 443}]}
    pod:
      status:
        conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-03-02T09:59:00Z'}]
        containerStatuses:
          - {name: main, ready: true, restartCount: 47, state: {running: {startedAt: '2026-03-02T09:59:00Z'}},
             lastState: {terminated: {exitCode: 137, reason: OOMKilled, startedAt: '2026-03-02T09:53:00Z', finishedAt: '2026-03-02T09:54:00Z'}}}
cases:
  placement names the last reason:
    {ask: [placement], verdict: at-risk, exit: 0, findings: [pod-restarts], opens: [OOMKilled]}
  leases names it too:
    {ask: [leases], verdict: at-risk, exit: 0, findings: [pod-restarts], opens: [OOMKilled]}
  pdb counts the fault that it names:
    {ask: [pdb], verdict: at-risk, exit: 0, findings: [pod-restarts], shows: [OOMKilled]}
  the drain leaves a pod that keeps restarting:
    {ask: [n1], verdict: at-risk, outcome: finishes, exit: 1, findings: [pod-restarts], opens: [OOMKilled], hides: [keeps 1 of 2]}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: gpustack-system},
  spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: c1f6bfd2.kueue.x-k8s.io, namespace: gpustack-system},
  spec: {holderIdentity: kueue-controller-manager-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T10:00:00Z'}}
