nodes: [n1, n2, n3]
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    budget: {minAvailable: 1}
  gpustack-system/csi-nfs-controller:
    on: [n1, n1, n2]
    selector: {app: csi-nfs-controller, app.kubernetes.io/name: csi-driver-nfs}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    spec: {hostNetwork: true}
    container: {name: nfs, args: [--drivername=nfs.csi.gpustack.ai, '--http-endpoint=localhost:29652']}
    each: [{}, {status: {conditions: [{type: Ready, status: 'False'}]}}]
cases:
  the spread counts cordoned nodes:
    ask: [placement, csi-nfs-controller]
    verdict: at-risk
    exit: 0
    findings: [replicas-not-ready]
    shows: [DoNotSchedule, 'strategyType: Recreate']
    hides: [nodeTaintsPolicy, matchLabelKeys]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack-system}
spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15}
