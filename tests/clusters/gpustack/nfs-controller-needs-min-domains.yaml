nodes: [n1, n2]
allNodes: {labels: {kubernetes.io/os: linux}}
nodeFields:
  n1: {allocatable: {cpu: '8', memory: 32Gi}}
  n2: {allocatable: {cpu: '8', memory: 32Gi}}
run:
  gpustack-system/gpustack-operator-worker:
    on: [n1, n2]
    selector: {app.kubernetes.io/part-of: gpustack-operator, app.kubernetes.io/component: operator}
    hashed: true
    container: {readinessProbe: {tcpSocket: {port: 9443}}}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator}}}
  gpustack-system/csi-nfs-controller:
    on: [n1, n2]
    selector: {app: csi-nfs-controller}
    hashed: true
    container: {name: nfs, livenessProbe: {httpGet: {host: localhost, path: /healthz, port: 29652}}, args: [--leader-election, --drivername=nfs.csi.gpustack.ai]}
    spec: {hostNetwork: true}
    object: {metadata: {labels: {app.kubernetes.io/instance: gpustack-operator, app.kubernetes.io/name: csi-driver-nfs}}, spec: {strategy: {type: Recreate}}}
cases:
  the spread holds when a node is deleted:
    ask: [placement, csi-nfs-controller]
    verdict: at-risk
    exit: 0
    findings: [{surge-port-collision: at-risk}]
    shows: [minDomains]
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n1, namespace: kube-node-lease}, spec: {holderIdentity: n1, leaseDurationSeconds: 40, renewTime: '2026-03-02T10:00:00.000000Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: n2, namespace: kube-node-lease}, spec: {holderIdentity: n2, leaseDurationSeconds: 40, renewTime: '2026-03-02T10:00:00.000000Z'}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: worker.gpustack.ai, namespace: gpustack-system}, spec: {holderIdentity: gpustack-operator-worker-1-0_1, leaseDurationSeconds: 15, renewTime: '2026-03-02T09:59:59.000000Z'}}
