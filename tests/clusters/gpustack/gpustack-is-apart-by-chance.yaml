nodes: [n1, n2, n3]
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    budget: {minAvailable: 1}
  gpustack-system/kueue-controller-manager:
    on: [n1, n2]
    selector: {app.kubernetes.io/name: kueue, control-plane: controller-manager}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    budget: {minAvailable: 1}
  gpustack-system/csi-nfs-controller:
    on: [n1, n2]
    selector: {app: csi-nfs-controller, app.kubernetes.io/name: csi-driver-nfs}
    labels: {app.kubernetes.io/instance: gpustack-operator}
    spec: {hostNetwork: true, topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: csi-nfs-controller}}, nodeTaintsPolicy: Honor}]}
    container: {name: nfs, args: [--drivername=nfs.csi.gpustack.ai, '--http-endpoint=localhost:29652']}
cases:
  placement says what the values lack:
    ask: [placement]
    verdict: safe
    exit: 0
    findings: [spread-not-enforced: info]
    shows: [may leave two replicas of, remove nodeTaintsPolicy]
  a drain may put them together:
    ask: [drain-preflight, n1, --with, 'kubectl cordon n3', --pod-selector=control-plane]
    verdict: safe
    exit: 0
    findings: [replicas-share-node: info]
    outcome: finishes
    shows: [all replicas of kueue-controller-manager run on one node]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: worker.gpustack.ai, namespace: gpustack-system}
spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15}
